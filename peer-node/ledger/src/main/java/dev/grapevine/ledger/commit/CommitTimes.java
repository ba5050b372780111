package dev.grapevine.ledger.commit;

import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_BLOCKSTORAGE_AND_PVTDATA_COMMIT_TIME;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_BLOCKSTORAGE_COMMIT_TIME;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_BLOCK_PROCESSING_TIME;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_STATEDB_COMMIT_TIME;
import static dev.grapevine.proto.metrics.PrivateDataMetrics.GOSSIP_PRIVDATA_COMMIT_BLOCK_DURATION;

import dev.grapevine.base.Printable;
import dev.grapevine.proto.Meters;
import dev.grapevine.state.Ledger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the phases of a commit as Fabric's {@code ledger_*_time} metrics, once for each block. A block goes into one batch with its state and
 * private data, and the blocks of a group share one sync. For the thread that writes the chain.
 */
final class CommitTimes {
    private static final Logger LOG = LoggerFactory.getLogger(CommitTimes.class);

    private static final double NANOS = 1e9;

    private final Meters.Histogram processing;
    private final Meters.Histogram state;
    private final Meters.Histogram block;
    private final Meters.Histogram blockAndPrivateData;
    private final Meters.Histogram whole;
    private final String channel;
    private final List<Written> group = new ArrayList<>();

    private long blockStart;
    private long phaseStart;
    private double validating;

    /** The seconds that a block's validation and its batch took, and the time at which they began. */
    private record Written(
            long number, Ledger.@Nullable Arrival arrival, long began, double validation, double batch) {}

    CommitTimes(String channel, Meters meters) {
        this.processing = LEDGER_BLOCK_PROCESSING_TIME.in(meters, channel);
        this.state = LEDGER_STATEDB_COMMIT_TIME.in(meters, channel);
        this.block = LEDGER_BLOCKSTORAGE_COMMIT_TIME.in(meters, channel);
        this.blockAndPrivateData = LEDGER_BLOCKSTORAGE_AND_PVTDATA_COMMIT_TIME.in(meters, channel);
        this.whole = GOSSIP_PRIVDATA_COMMIT_BLOCK_DURATION.in(meters, channel);
        this.channel = channel;
    }

    void beginGroup() {
        group.clear();
        validating = 0;
        phaseStart = System.nanoTime();
        blockStart = phaseStart;
    }

    void validated() {
        validating = endPhase();
        processing.observe(validating);
    }

    void written(long number, Ledger.@Nullable Arrival arrival) {
        group.add(new Written(number, arrival, blockStart, validating, endPhase()));
        blockStart = phaseStart;
        validating = 0;
    }

    /** @param outcome describes a block's transactions for the debug log */
    void synced(LongFunction<String> outcome) {
        double sync = endPhase();
        for (Written each : group) {
            state.observe(each.batch());
            block.observe(each.batch() + sync);
            blockAndPrivateData.observe(each.batch() + sync);
            double seconds = each.validation() + each.batch() + sync;
            whole.observe(seconds);
            if (LOG.isDebugEnabled()) {
                LOG.debug(
                        "Block committed: channel={} block={} {} micros={}{}",
                        channel,
                        each.number(),
                        outcome.apply(each.number()),
                        Math.round(seconds * 1e6),
                        origin(each));
            }
        }
    }

    private static String origin(Written block) {
        Ledger.Arrival arrival = block.arrival();
        if (arrival == null) {
            return "";
        }
        String way = switch (arrival.source()) {
            case ORDERING_SERVICE -> "orderer";
            case GOSSIP -> "gossip";
            case STATE_TRANSFER -> "state-transfer";
            case PROGRAM -> "application";
        };
        return " way=" + way + (arrival.sender().isEmpty() ? "" : " sender=" + Printable.of(arrival.sender()))
                + " waitedMicros=" + TimeUnit.NANOSECONDS.toMicros(block.began() - arrival.nanoTime());
    }

    private double endPhase() {
        long start = phaseStart;
        phaseStart = System.nanoTime();
        return (phaseStart - start) / NANOS;
    }
}
