package dev.grapevine.ledger.commit;

import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_BLOCKSTORAGE_AND_PVTDATA_COMMIT_TIME;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_BLOCKSTORAGE_COMMIT_TIME;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_BLOCK_PROCESSING_TIME;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_STATEDB_COMMIT_TIME;

import dev.grapevine.proto.Meters;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the phases of a commit as Fabric's {@code ledger_*_time} metrics, once for each block. A block goes into one batch with its state and
 * private data, and the blocks of a group share one sync. For the thread that writes the chain.
 */
final class CommitTimes {
    private static final double NANOS = 1e9;

    private final Meters.Histogram processing;
    private final Meters.Histogram state;
    private final Meters.Histogram block;
    private final Meters.Histogram blockAndPrivateData;
    /** The seconds that the batch of each block of the group took. */
    private final List<Double> batches = new ArrayList<>();

    private long phaseStart;

    CommitTimes(String channel, Meters meters) {
        this.processing = LEDGER_BLOCK_PROCESSING_TIME.in(meters, channel);
        this.state = LEDGER_STATEDB_COMMIT_TIME.in(meters, channel);
        this.block = LEDGER_BLOCKSTORAGE_COMMIT_TIME.in(meters, channel);
        this.blockAndPrivateData = LEDGER_BLOCKSTORAGE_AND_PVTDATA_COMMIT_TIME.in(meters, channel);
    }

    void beginGroup() {
        batches.clear();
        phaseStart = System.nanoTime();
    }

    void validated() {
        processing.observe(endPhase());
    }

    void written() {
        batches.add(endPhase());
    }

    void synced() {
        double sync = endPhase();
        for (double batch : batches) {
            state.observe(batch);
            block.observe(batch + sync);
            blockAndPrivateData.observe(batch + sync);
        }
    }

    private double endPhase() {
        long start = phaseStart;
        phaseStart = System.nanoTime();
        return (phaseStart - start) / NANOS;
    }
}
