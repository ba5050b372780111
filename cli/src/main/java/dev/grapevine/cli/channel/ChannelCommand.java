package dev.grapevine.cli.channel;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.Output;
import dev.grapevine.cli.update.CheckUpdateCommand;
import java.nio.file.Path;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Makes channels, and tells a running node which channels to be in. */
@Command(
        name = "channel",
        description = "Create a genesis block, check an update, and join, inspect or leave channels.",
        mixinStandardHelpOptions = true,
        subcommands = {GenesisCommand.class, JoinCommand.class, InfoCommand.class, CheckUpdateCommand.class})
public final class ChannelCommand {
    @Command(name = "list", description = "List the channels that a peer has joined.", mixinStandardHelpOptions = true)
    void list(@Mixin ConnectionOptions node) {
        List<String> channels = node.ask(connection -> new PeerClient(connection).channels());
        ObjectNode json = Json.object();
        channels.forEach(json.putArray("channels")::add);
        node.print(json, channels.isEmpty() ? "no channels" : String.join(System.lineSeparator(), channels));
    }

    @Command(name = "fetch", description = "Save one of a peer's blocks to a file.", mixinStandardHelpOptions = true)
    void fetch(
            @Mixin ConnectionOptions node,
            @Mixin ChannelOption channel,
            @Parameters(
                            index = "0",
                            paramLabel = "NUMBER|oldest|newest|config",
                            description = "The block to fetch; config is the newest configuration block.")
                    String which,
            @Parameters(index = "1", paramLabel = "FILE", description = "The file to write.") Path file) {
        Block block = node.ask(connection -> new PeerClient(connection).block(channel.name(), which));
        Output.save(block, file);
        long number = block.getHeader().getNumber();
        node.print(
                Json.object()
                        .put("channel", channel.name())
                        .put("number", number)
                        .put("file", file.toString()),
                "block " + Long.toUnsignedString(number) + " of " + channel.name() + " is in " + file);
    }

    @Command(
            name = "leave",
            description = {
                "Make a peer leave a channel. Only for administrators of its organisation.",
                "The ledger stays on disk. This works only with Grapevine peers."
            },
            mixinStandardHelpOptions = true)
    void leave(@Mixin ConnectionOptions node, @Mixin ChannelOption channel) {
        node.tell(connection -> new AdminClient(connection).leave(channel.name()));
        node.print(
                Json.object()
                        .put("peer", node.address())
                        .put("channel", channel.name())
                        .put("left", true),
                node.address() + " has left " + channel.name());
    }
}
