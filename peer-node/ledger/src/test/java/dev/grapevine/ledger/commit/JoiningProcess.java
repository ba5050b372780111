package dev.grapevine.ledger.commit;

import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.proto.Meters;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * A process of its own that begins a ledger with a snapshot until it is killed. Meanwhile it counts, so that its witness can choose the
 * moment.
 */
final class JoiningProcess {
    private JoiningProcess() {}

    public static void main(String[] arguments) throws IOException {
        PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        out.println("open 0");
        new Thread(() -> {
                    for (long moment = 1; ; moment++) {
                        out.println("durable " + moment);
                    }
                })
                .start();
        LedgerDirectory.open(Path.of(arguments[0]), Meters.NONE)
                .create(Snapshot.open(Path.of(arguments[1])), ValidatingLedgerTest.SETTINGS);
    }
}
