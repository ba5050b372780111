package dev.grapevine.laboratory.bench.processes;

import dev.grapevine.cli.console.CommandFailure;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.hyperledger.fabric.protos.peer.FilteredBlock;
import org.hyperledger.fabric.protos.peer.FilteredTransaction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/** Records when one peer's commit events arrive, and checks that no block is missing and every transaction is valid. One thread at a time records. */
public final class Commits {
    private final String peer;
    private final int transactionsPerBlock;
    private final Map<Long, Long> nanoTimes = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable String> failure = new AtomicReference<>();
    /** The genesis block has no event. */
    private volatile long height = 1;

    public Commits(String peer, int transactionsPerBlock) {
        this.peer = peer;
        this.transactionsPerBlock = transactionsPerBlock;
    }

    void add(FilteredBlock block, long nanoTime) {
        long number = block.getNumber();
        int expected = number < Workload.FIRST_BLOCK ? 1 : transactionsPerBlock;
        if (number != height) {
            fail("reported block " + number + " instead of block " + height);
        } else if (block.getFilteredTransactionsCount() != expected) {
            fail("reported " + block.getFilteredTransactionsCount() + " transactions in block " + number
                    + " instead of " + expected);
        }
        for (FilteredTransaction transaction : block.getFilteredTransactionsList()) {
            if (transaction.getTxValidationCode() != TxValidationCode.VALID) {
                fail("marked a transaction of block " + number + " as " + transaction.getTxValidationCode());
            }
        }
        nanoTimes.put(number, nanoTime);
        height = number + 1;
    }

    /** Makes the run fail. The text continues a sentence that begins with the peer's name. */
    void fail(String text) {
        failure.compareAndSet(null, peer + " " + text);
    }

    /**
     * Returns the number of the next block that the peer has to report.
     *
     * @throws CommandFailure if the peer has reported anything wrong
     */
    public long height() {
        long reached = height;
        String text = failure.get();
        if (text != null) {
            throw new CommandFailure(text);
        }
        return reached;
    }

    public long nanoTimeOf(long block) {
        Long time = nanoTimes.get(block);
        if (time == null) {
            throw new CommandFailure(peer + " has not reported block " + block);
        }
        return time;
    }
}
