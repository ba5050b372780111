package dev.grapevine.gossipservice;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Pool;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.proto.api.PublicApi;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;

/**
 * Tests an implementation of {@link BlockLedger}, in any test framework. It cannot cut the power or make a call fail, so it
 * proves neither that an append syncs nor what a failed one leaves. Its blocks are unsigned, and hold random bytes.
 *
 * <pre>{@code
 * BlockLedgerContract.checkDurable(() -> FileLedger.open(directory));
 * }</pre>
 */
@PublicApi
public final class BlockLedgerContract {
    /** The most blocks that the service appends at once. */
    private static final int LONGEST_BATCH = 1024;

    /** This is Fabric's default {@code AbsoluteMaxBytes}. */
    private static final int LARGE_BYTES = 10 << 20;

    private static final int SMALL_BYTES = 300;

    private final Random random = new Random(0);
    private final List<UnvalidatedBlock> chain = new ArrayList<>();

    private BlockLedgerContract() {}

    /**
     * Fills an empty ledger and reads it back.
     *
     * @throws AssertionError with the broken rule
     */
    public static void check(BlockLedger ledger) {
        new BlockLedgerContract().exercise(ledger);
    }

    /**
     * Does the same, and then again after reopening the ledger. A ledger that is {@link AutoCloseable} is closed each time.
     *
     * @param opener opens the same storage in each call; the storage is empty at first
     * @throws AssertionError with the broken rule
     */
    public static void checkDurable(Callable<? extends BlockLedger> opener) throws Exception {
        BlockLedgerContract contract = new BlockLedgerContract();
        contract.exerciseAndClose(opener.call());
        contract.exerciseAndClose(opener.call());
    }

    private void exerciseAndClose(BlockLedger ledger) throws Exception {
        try {
            exercise(ledger);
        } finally {
            if (ledger instanceof AutoCloseable closeable) {
                closeable.close();
            }
        }
    }

    private void exercise(BlockLedger ledger) {
        requireHeight(ledger, chain.isEmpty() ? "in a new ledger" : "after the ledger was reopened");
        append(ledger, 1, SMALL_BYTES);
        append(ledger, LONGEST_BATCH, SMALL_BYTES);
        append(ledger, 1, LARGE_BYTES);
        append(ledger, 2, SMALL_BYTES);
        List<UnvalidatedBlock> shuffled = new ArrayList<>(chain);
        Collections.shuffle(shuffled, random);
        requireStored(ledger, shuffled);
    }

    private void append(BlockLedger ledger, int count, int bytes) {
        List<UnvalidatedBlock> batch =
                Stream.generate(() -> nextBlock(bytes)).limit(count).toList();
        String what = "an append of " + count + " blocks with " + bytes + " bytes";
        call(what, () -> {
            ledger.append(batch);
            return true;
        });
        requireHeight(ledger, "after " + what);
        requireStored(ledger, List.of(batch.get(count - 1), chain.get(0)));
    }

    private UnvalidatedBlock nextBlock(int bytes) {
        byte[] transaction = new byte[bytes];
        random.nextBytes(transaction);
        Block.Builder block =
                Block.newBuilder().setData(BlockData.newBuilder().addData(ByteString.copyFrom(transaction)));
        block.setHeader(BlockHeader.newBuilder()
                .setNumber(chain.size())
                .setPreviousHash(
                        chain.isEmpty()
                                ? ByteString.EMPTY
                                : chain.get(chain.size() - 1).hash())
                .setDataHash(BlockHash.ofData(block.build())));
        UnvalidatedBlock next = UnvalidatedBlock.of(block.build());
        chain.add(next);
        return next;
    }

    private void requireHeight(BlockLedger ledger, String when) {
        long height = call("height()", ledger::height);
        if (height != chain.size()) {
            throw new AssertionError("height() must be " + chain.size() + " " + when + ", but is " + height);
        }
    }

    /** All blocks are read before any is compared, which reveals a reused buffer. */
    private static void requireStored(BlockLedger ledger, List<UnvalidatedBlock> blocks) {
        List<ByteString> read = blocks.stream()
                .map(block -> call("reading " + block, () -> ledger.read(block.number())))
                .toList();
        for (int i = 0; i < blocks.size(); i++) {
            if (!blocks.get(i).bytes().equals(read.get(i))) {
                throw new AssertionError("read() must return the appended bytes, but " + blocks.get(i) + " differs");
            }
        }
    }

    /** Each call has its own thread, because the service's threads change too. */
    private static <T> T call(String what, Callable<T> call) {
        FutureTask<T> task = new FutureTask<>(call);
        Pool.CONTROL.threads().newThread(task).start();
        try {
            return Uninterruptibles.getUninterruptibly(task);
        } catch (ExecutionException e) {
            throw new AssertionError(what + " has failed: " + e.getCause(), e);
        }
    }
}
