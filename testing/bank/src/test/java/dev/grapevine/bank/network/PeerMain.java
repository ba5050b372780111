package dev.grapevine.bank.network;

import dev.grapevine.cli.Grapevine;
import dev.grapevine.crypto.pkcs11.SoftHsm;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Runs the {@code grapevine} command, and exits when the test's JVM does, even if that JVM is killed. A byte on its input has it measure its memory or close its SoftHSM sessions. */
final class PeerMain {
    static final String SESSIONS_CLOSED = "The test has closed all HSM sessions";

    static final int MEASURE = 'm';

    private PeerMain() {}

    public static void main(String[] arguments) {
        Thread watcher = new Thread(PeerMain::exitAtEndOfInput, "parent-watcher");
        watcher.setDaemon(true);
        watcher.start();
        if (System.getenv("SOFTHSM2_CONF") != null) {
            SoftHsm.trackCalls();
        }
        Grapevine.main(arguments);
    }

    private static void exitAtEndOfInput() {
        try {
            for (int order = System.in.read(); order >= 0; order = System.in.read()) {
                if (order == MEASURE) {
                    System.out.println(MemoryReport.measure());
                } else {
                    SoftHsm.closeAllSessions();
                    System.out.println(SESSIONS_CLOSED);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }
}
