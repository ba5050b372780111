package dev.grapevine.bank.network;

import dev.grapevine.cli.Grapevine;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/** Runs the {@code grapevine} command, and exits when the test's JVM does, even if that JVM is killed. */
final class PeerMain {
    private PeerMain() {}

    public static void main(String[] arguments) {
        Thread watcher = new Thread(PeerMain::exitAtEndOfInput, "parent-watcher");
        watcher.setDaemon(true);
        watcher.start();
        Grapevine.main(arguments);
    }

    private static void exitAtEndOfInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            Runtime.getRuntime().halt(1);
        }
    }
}
