package dev.grapevine.cli;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.demo.DemoNetwork;
import dev.grapevine.cli.warmup.Exercise;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Starts a peer, has it join a channel, asks it, and runs blocks and proposals, so that the JVM can note which classes that takes: see {@code config/launch}. */
final class Rehearsal {
    private static final long PERIOD_NANOS = Duration.ofMillis(200).toNanos();
    private static final int TRIES = 3_000;

    private Rehearsal() {}

    /** Takes an empty folder, whose subdirectory {@code peer0} is {@code FABRIC_CFG_PATH}. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        DemoNetwork network = DemoNetwork.create(folder, 1);
        Thread node = new Thread(() -> Grapevine.main(new String[] {"peer", "node", "start"}), "node");
        // Otherwise the node would keep running after a failure below.
        node.setDaemon(true);
        node.start();
        for (int tries = 0; tries < TRIES && !isJoined(network); tries++) {
            LockSupport.parkNanos(PERIOD_NANOS);
        }
        int failures = administer(network, "channel", "info", "-c", DemoNetwork.CHANNEL)
                + administer(network, "peers", "-c", DemoNetwork.CHANNEL)
                + Grapevine.run("node", "start", "--help")
                + Grapevine.run("--help");
        Exercise.rehearse(folder);
        System.exit(failures);
    }

    private static int administer(DemoNetwork network, String... words) {
        return Grapevine.run(Stream.concat(Stream.of(words), network.administrator().stream())
                .toArray(String[]::new));
    }

    private static boolean isJoined(DemoNetwork network) {
        try {
            network.joinAll();
            return true;
        } catch (CommandFailure notListening) {
            return false;
        }
    }
}
