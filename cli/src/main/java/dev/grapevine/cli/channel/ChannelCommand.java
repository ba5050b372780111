package dev.grapevine.cli.channel;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.update.CheckUpdateCommand;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Makes channels, and tells a running node which channels to be in. */
@Command(
        name = "channel",
        description = "Create a genesis block, check an update, and join, inspect or leave channels.",
        mixinStandardHelpOptions = true,
        subcommands = {
            GenesisCommand.class,
            JoinCommand.class,
            InfoCommand.class,
            CheckUpdateCommand.class,
            FetchCommand.class
        })
public final class ChannelCommand {
    @Command(name = "list", description = "List the channels that a peer has joined.", mixinStandardHelpOptions = true)
    void list(@Mixin ConnectionOptions node) {
        List<String> channels = node.ask(connection -> new PeerClient(connection).channels());
        ObjectNode json = Json.object();
        channels.forEach(json.putArray("channels")::add);
        node.print(json, channels.isEmpty() ? "no channels" : String.join(System.lineSeparator(), channels));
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
