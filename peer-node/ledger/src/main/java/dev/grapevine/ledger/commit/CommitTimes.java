package dev.grapevine.ledger.commit;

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
        this.processing = meters.histogram("ledger_block_processing_time", "channel", channel);
        this.state = meters.histogram("ledger_statedb_commit_time", "channel", channel);
        this.block = meters.histogram("ledger_blockstorage_commit_time", "channel", channel);
        this.blockAndPrivateData = meters.histogram("ledger_blockstorage_and_pvtdata_commit_time", "channel", channel);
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
