package dev.grapevine.cli.channel;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.console.Json;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Has a node join a channel. */
@Command(
        name = "join",
        description = {
            "Join a peer to a channel. Only for administrators of its organisation.",
            "With a snapshot, the peer has the channel's state at once, but no earlier blocks."
        },
        mixinStandardHelpOptions = true)
final class JoinCommand implements Runnable {
    private static final long POLL_NANOS = 200_000_000;

    @Mixin
    private ConnectionOptions node;

    @ArgGroup(multiplicity = "1")
    private Beginning beginning = new Beginning();

    /** A channel is joined either by a block or by a snapshot. */
    private static final class Beginning {
        @Option(
                names = {"-b", "--genesis", "--block"},
                required = true,
                paramLabel = "BLOCK",
                description = "The channel's genesis block.")
        private @Nullable Path block;

        @Option(
                names = "--snapshot",
                required = true,
                paramLabel = "DIR",
                description = "A snapshot directory on the peer's machine, instead of a genesis block. The snapshot"
                        + " may come from a Go or Grapevine peer.")
        private @Nullable Path snapshot;
    }

    @Override
    public void run() {
        node.tell(this::join);
        Path given = beginning.block == null ? beginning.snapshot : beginning.block;
        node.print(
                Json.object().put("peer", node.address()).put("joined", true),
                node.address() + " has joined the channel of " + given);
    }

    private void join(Connection connection) {
        PeerClient peer = new PeerClient(connection);
        if (beginning.block != null) {
            peer.join(Input.block(beginning.block).toByteString());
        } else if (beginning.snapshot != null) {
            joinWith(beginning.snapshot.toAbsolutePath().toString(), peer);
        }
    }

    /** The peer's status does not tell whether joining has succeeded; a new entry in its list of channels does. */
    private void joinWith(String folder, PeerClient peer) {
        List<String> before = peer.channels();
        peer.joinWithSnapshot(folder);
        while (peer.isJoiningWithSnapshot()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
        if (before.containsAll(peer.channels())) {
            throw new CommandFailure(node.address() + " could not join from the snapshot; its log says why");
        }
    }
}
