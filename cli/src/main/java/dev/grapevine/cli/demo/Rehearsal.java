package dev.grapevine.cli.demo;

import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.cli.warmup.Exercise;
import dev.grapevine.crypto.generate.NetworkMaterial;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/** Starts a peer, has it join a channel, asks it, and runs blocks and proposals, so that the JVM can note which classes that takes: see {@code config/launch}. */
final class Rehearsal {
    private static final long PERIOD_NANOS = Duration.ofMillis(200).toNanos();
    private static final int TRIES = 3_000;

    private Rehearsal() {}

    /** Takes an empty folder, whose subdirectory {@code peer0} is {@code FABRIC_CFG_PATH}. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        DemoNetwork network = DemoNetwork.create(folder, 1);
        new Thread(() -> Grapevine.main(new String[] {"peer", "node", "start"}), "node").start();
        for (int tries = 0; tries < TRIES && !isJoined(network); tries++) {
            LockSupport.parkNanos(PERIOD_NANOS);
        }
        String caller = "--identity=" + new NetworkMaterial(folder.resolve("crypto")).user("Admin");
        String peer = "--peer=" + network.peers().get(0).address();
        String organisation = "--msp-id=" + NetworkMaterial.mspId(1);
        int failures = Grapevine.run("channel", "info", "-c", DemoNetwork.CHANNEL, peer, caller, organisation)
                + Grapevine.run("peers", "-c", DemoNetwork.CHANNEL, peer, caller, organisation)
                + Grapevine.run("node", "start", "--help")
                + Grapevine.run("--help");
        Exercise.rehearse(folder);
        System.exit(failures);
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
