package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.SnapshotClient;
import dev.grapevine.cli.console.Json;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Has a running node take snapshots of its ledgers. */
@Command(
        name = "snapshot",
        description = "Manage ledger snapshots, from which other peers can join a channel.",
        mixinStandardHelpOptions = true)
public final class SnapshotCommand {
    @Command(
            name = "request",
            description = {
                "Request a snapshot of a channel's ledger. Only for administrators of the peer's" + " organisation.",
                "The peer takes it as soon as the block is committed, and writes it to"
                        + " completed/CHANNEL/BLOCK in its ledger.snapshots.rootDir."
            },
            mixinStandardHelpOptions = true)
    void request(
            @Mixin ConnectionOptions node,
            @Mixin ChannelOption channel,
            @Option(
                            names = {"-b", "--block-number", "--block"},
                            paramLabel = "N",
                            description =
                                    "The block after which to take the snapshot; by default the last committed block.")
                    long block) {
        node.tell(connection -> new SnapshotClient(connection).request(channel.name(), block));
        node.print(
                answer(node, channel).put("requested", true),
                node.address() + " will take a snapshot of " + channel.name() + " after "
                        + (block == 0 ? "its last block" : "block " + block));
    }

    @Command(
            name = "cancel",
            description = "Cancel a snapshot request. Only for administrators of the peer's organisation.",
            mixinStandardHelpOptions = true)
    void cancel(
            @Mixin ConnectionOptions node,
            @Mixin ChannelOption channel,
            @Option(
                            names = {"-b", "--block-number", "--block"},
                            required = true,
                            paramLabel = "N",
                            description = "The block number of the request.")
                    long block) {
        node.tell(connection -> new SnapshotClient(connection).cancel(channel.name(), block));
        node.print(
                answer(node, channel).put("cancelled", true),
                node.address() + " has cancelled the snapshot of " + channel.name() + " after block " + block);
    }

    private static ObjectNode answer(ConnectionOptions node, ChannelOption channel) {
        return Json.object().put("peer", node.address()).put("channel", channel.name());
    }

    @Command(
            name = "list",
            description = {
                "List a peer's pending and running snapshot requests. Only for administrators of its"
                        + " organisation.",
                "Completed snapshots are in the peer's snapshot directory."
            },
            mixinStandardHelpOptions = true)
    void list(@Mixin ConnectionOptions node, @Mixin ChannelOption channel) {
        List<Long> blocks = node.ask(connection -> new SnapshotClient(connection).pending(channel.name()));
        ObjectNode json = Json.object().put("channel", channel.name());
        blocks.forEach(json.putArray("pending")::add);
        String text = blocks.stream().map(Long::toUnsignedString).collect(Collectors.joining(System.lineSeparator()));
        node.print(json, blocks.isEmpty() ? "no requests" : text);
    }
}
