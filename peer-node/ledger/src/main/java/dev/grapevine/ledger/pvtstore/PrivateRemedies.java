package dev.grapevine.ledger.pvtstore;

import com.google.common.collect.Maps;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.privatedata.PrivateDataListener;
import dev.grapevine.ledger.pvtstore.rows.AcceptedLoss;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.admin.AcceptLossResult;
import dev.grapevine.proto.admin.UncommittedFilter;
import dev.grapevine.proto.admin.UncommittedSets;
import dev.grapevine.proto.api.OperationRefusedException;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An administrator's ways out of missing private data and a full transient store. All methods wait for the disk. */
public final class PrivateRemedies {
    private static final Logger LOG = LoggerFactory.getLogger(PrivateRemedies.class);

    private final PrivateTables tables;
    private final Supplier<CurrentState> state;

    PrivateRemedies(PrivateTables tables, Supplier<CurrentState> state) {
        this.tables = tables;
        this.state = state;
    }

    /** Returns the cause for each collection that lacks a write set which reads need, or of which a read has lately failed for another lack. */
    public SortedMap<Space, String> refusedReads() {
        return tables.refusedReads.causesAndComing(state.get());
    }

    /** Describes the last write set for which the transient store had no room, if that was in the last ten minutes and nothing was dropped since. */
    public Optional<String> refusedWrite() {
        return tables.pushed.refusalSince(tables.now().minus(RefusedReads.REPORTED));
    }

    /**
     * Accepts the loss of the private data that committed blocks lack, durably.
     *
     * @param only a collection; empty for all that have missing write sets or refused reads
     * @throws OperationRefusedException while the peer cannot tell yet what it lacks
     */
    public AcceptLossResult acceptLoss(Optional<Space> only) {
        Runnable sync = tables.chain.laterSync();
        AcceptLossResult result = tables.state.betweenCommits(() -> {
            refuseDuring(
                    Condition.VALIDATING,
                    Condition.ROLLED_BACK,
                    Condition.RESTORED,
                    Condition.IMPORTING,
                    Condition.SCANNING);
            SortedMap<Space, Long> sets = new TreeMap<>();
            only.map(Set::of)
                    .orElseGet(() -> tables.refusedReads.causes().keySet())
                    .forEach(collection -> sets.put(collection, 0L));
            tables.counts.list().stream()
                    .filter(count -> count.outstanding() > 0
                            && only.map(count.collection()::equals).orElse(true))
                    .forEach(count -> sets.put(count.collection(), count.outstanding()));
            return accept(sets);
        });
        sync.run();
        tables.tell(PrivateDataListener::listChanged);
        return result;
    }

    private AcceptLossResult accept(SortedMap<Space, Long> sets) {
        long height = tables.state.savepoint().height();
        tables.write(changes -> {
            for (Space collection : sets.keySet()) {
                AcceptedLoss.put(changes.open, changes.batch, collection, height);
            }
            changes.counts.countAll(changes.batch, Maps.asMap(sets.keySet(), collection -> height));
        });
        AcceptLossResult.Builder result = AcceptLossResult.newBuilder().setHeight(height);
        sets.forEach((collection, count) -> {
            tables.refusedReads.end(collection);
            LOG.warn(
                    "The loss of private data was accepted: channel={} collection={} writeSets={} height={}",
                    tables.channel,
                    collection,
                    count,
                    height);
            result.addCollectionsBuilder()
                    .setChaincodeBytes(collection.namespace())
                    .setCollectionBytes(collection.collection())
                    .setSets(count);
        });
        return result.build();
    }

    private void refuseDuring(Condition... conditions) {
        for (Condition condition : conditions) {
            if (tables.chain.conditions().has(condition)) {
                throw new OperationRefusedException(
                        "channel " + tables.channel + " " + condition.phrase() + ". " + condition.remedy());
            }
        }
    }

    /** Counts the uncommitted write sets that a filter selects, and lists the oldest {@code limit} of them. */
    public UncommittedSets uncommitted(UncommittedFilter filter, int limit) {
        UncommittedReport report = new UncommittedReport(filter, tables.now(), limit);
        tables.pushed.inPages().forEach(report::offer);
        return report.build();
    }

    /**
     * Drops the uncommitted write sets that a filter selects, durably, and reports them as {@link #uncommitted} does.
     *
     * @throws OperationRefusedException while the peer has yet to validate blocks that may claim them
     */
    public UncommittedSets dropUncommitted(UncommittedFilter filter, int limit) {
        if (!filter.hasOlderThanSeconds() && filter.getTransactionIdsCount() == 0) {
            throw new IllegalArgumentException("the filter has neither an age nor a transaction ID");
        }
        UncommittedReport report = new UncommittedReport(filter, tables.now(), limit);
        Runnable sync = tables.chain.laterSync();
        tables.state.exclusively(() -> {
            refuseDuring(Condition.VALIDATING, Condition.ROLLED_BACK, Condition.RESTORED);
            tables.deferred.finish();
            tables.pushed.removeIf(report::offer);
        });
        UncommittedSets dropped = report.build();
        if (dropped.getCount() > 0) {
            // A later purge of their keys could not find them any more.
            tables.write(Erasure::order);
            sync.run();
            tables.pushed.forgetRefusal();
            LOG.warn(
                    "Uncommitted private write sets were dropped: channel={} writeSets={} bytes={}",
                    tables.channel,
                    dropped.getCount(),
                    dropped.getBytes());
        }
        return dropped;
    }
}
