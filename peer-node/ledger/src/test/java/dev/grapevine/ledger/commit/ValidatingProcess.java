package dev.grapevine.ledger.commit;

import dev.grapevine.base.time.EventLoop;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.chain.TestChain;
import dev.grapevine.proto.Meters;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;

/**
 * A process of its own that commits and validates the recorded chain until it is killed. It says what {@link LedgerProcess} says, but
 * for the height at which it begins: that is the one of the world state.
 */
final class ValidatingProcess {
    /** Says that it is to begin with computing everything anew. */
    static final String REBUILDING = "rebuilding";

    private final PrintStream out =
            new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
    private final List<Block> recorded = RecordedChain.blocks();
    private final TestChain chain = new TestChain(RecordedChain.CHANNEL);
    private final RocksLedger ledger;

    private ValidatingProcess(RocksLedger ledger) {
        this.ledger = ledger;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        EventLoop loop = new EventLoop("loop", Runnable::run, ValidatingProcess::fail);
        LedgerDirectory directory = LedgerDirectory.open(Path.of(arguments[0]), Meters.NONE);
        ValidatingProcess process =
                new ValidatingProcess(directory.open(RecordedChain.CHANNEL, loop, ValidatingLedgerTest.SETTINGS));
        loop.execute(() -> process.start(arguments.length > 1));
        new CountDownLatch(1).await();
    }

    private static void fail(Throwable why) {
        why.printStackTrace();
        Runtime.getRuntime().halt(1);
    }

    private void start(boolean rebuilding) {
        out.println("open " + ledger.validatedHeight());
        if (rebuilding) {
            ledger.rebuild(0);
        }
        appendNext();
    }

    private void appendNext() {
        if (ledger.height() < recorded.size()) {
            VerifiedBlock next = chain.signed(recorded.get((int) ledger.height()));
            ledger.append(next, this::onDone);
        }
    }

    private void onDone(@Nullable Throwable failure) {
        if (failure != null) {
            fail(failure);
        }
        out.println("durable " + ledger.height());
        appendNext();
    }
}
