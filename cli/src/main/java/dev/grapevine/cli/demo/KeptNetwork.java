package dev.grapevine.cli.demo;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Installation;
import dev.grapevine.cli.node.Signals;
import dev.grapevine.devnet.layout.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.ExitCode;

/**
 * Keeps the demo's network running for a user who kills and restarts its peers. The user asks for a restart with a file, so that
 * every peer remains a child of this process and ends with it.
 */
final class KeptNetwork {
    private static final Duration BLOCK_PERIOD = Duration.ofSeconds(1);

    private final DemoNetwork network;
    private final Path directory;
    private final DemoTable table;
    private final CountDownLatch stop = new CountDownLatch(1);

    KeptNetwork(DemoNetwork network, Path directory, DemoTable table) {
        this.network = network;
        this.directory = directory;
        this.table = table;
    }

    /** Has blocks ordered until SIGINT or SIGTERM. A second signal ends the process at once. */
    void run(DemoPeer leader, int blockBytes) {
        Signals.onTermination(() -> {
            if (stop.getCount() == 0) {
                System.exit(ExitCode.SOFTWARE);
            }
            stop.countDown();
        });
        try {
            for (DemoPeer peer : network.peers()) {
                writePid(peer);
            }
            explain(leader, Files.writeString(directory.resolve("admin.env"), network.administratorShell()));
            while (!awaitStop()) {
                for (DemoPeer peer : network.peers()) {
                    supervise(peer);
                }
                order(blockBytes);
            }
            table.say("stopping the network");
            for (DemoPeer peer : network.peers()) {
                Files.deleteIfExists(pidFile(peer));
            }
        } catch (IOException e) {
            throw new CommandFailure("cannot write to " + directory, e);
        }
    }

    private void explain(DemoPeer leader, Path variables) {
        List<DemoPeer> peers = network.peers();
        DemoPeer survivor = peers.get(peers.indexOf(leader) == 0 ? 1 : 0);
        table.say("");
        peers.forEach(peer ->
                table.say(peer.name() + " listens on " + peer.address() + ", and its status page is " + peer.page()));
        table.say("To list the peers as " + survivor.name() + " sees them, run this in another terminal:");
        table.say("  " + Shell.POSIX.load(variables));
        table.say("  " + Installation.launcher() + " peers --peer " + survivor.address());
        table.say("To kill " + leader.name() + ", the leader:");
        table.say("  kill -9 $(cat " + Shell.POSIX.quote(pidFile(leader).toString()) + ")");
        table.say("To have the demo start it again:");
        table.say("  touch " + Shell.POSIX.quote(startFile(leader).toString()));
        table.say("The network stays up, with a block a second, until you press Ctrl-C.");
    }

    /** A request to start a running peer stays until that peer has exited, because it may still be shutting down. */
    private void supervise(DemoPeer peer) throws IOException {
        if (peer.isAlive()) {
            return;
        }
        if (Files.deleteIfExists(pidFile(peer))) {
            table.say(peer.name() + " has exited");
        }
        if (Files.deleteIfExists(startFile(peer))) {
            peer.start();
            writePid(peer);
            table.say("starting " + peer.name() + " again");
        }
    }

    private void order(int blockBytes) {
        try {
            network.order(1, blockBytes);
        } catch (CommandFailure failure) {
            // Ctrl-C also reaches the orderer, which may react first.
            if (!awaitStop()) {
                throw failure;
            }
        }
    }

    private boolean awaitStop() {
        return Uninterruptibles.awaitUninterruptibly(stop, BLOCK_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void writePid(DemoPeer peer) throws IOException {
        Files.writeString(pidFile(peer), peer.handle().pid() + "\n");
    }

    private Path pidFile(DemoPeer peer) {
        return directory.resolve(peer.name() + ".pid");
    }

    private Path startFile(DemoPeer peer) {
        return directory.resolve(peer.name() + ".start");
    }
}
