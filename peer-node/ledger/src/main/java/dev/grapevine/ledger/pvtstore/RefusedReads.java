package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.privatedata.MissingCount;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.CollectionVersions;
import dev.grapevine.ledger.pvtstore.rows.MissingIndex;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.statedb.StateSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The collections whose reads fail for lack of private data, for the peer's findings. Safe from any thread. */
final class RefusedReads {
    /** A refusal is reported for this long, unless its cause ends earlier. */
    static final Duration REPORTED = Duration.ofMinutes(10);

    static final Duration SEARCH_PERIOD = Duration.ofMinutes(1);

    private final PrivateTables tables;
    private final Map<Space, Refusal> last = new ConcurrentSkipListMap<>();

    /**
     * @param awaited the missing write set whose arrival ends the cause; null if the cause is not on the list
     * @param isOfQuery false for a block, which also needs the write sets that a query does not
     */
    private record Refusal(
            Instant time, String cause, @Nullable SetId awaited, boolean isOfQuery) {}

    RefusedReads(PrivateTables tables) {
        this.tables = tables;
    }

    /** Records that a query was refused for a missing write set, and returns the cause. */
    String add(SetId missing) {
        return put(missing.collection(), causeOf(missing), missing, true);
    }

    /** Records any other refusal of a query, and returns its cause. */
    String add(Space collection, String cause) {
        return put(collection, cause, null, true);
    }

    String addDelivery(SetId missing) {
        return put(missing.collection(), causeOf(missing), missing, false);
    }

    String addDelivery(Space collection, String cause) {
        return put(collection, cause, null, false);
    }

    private static String causeOf(SetId missing) {
        return "the write set of transaction " + missing.place() + " has not arrived";
    }

    private String put(Space collection, String cause, @Nullable SetId awaited, boolean isOfQuery) {
        last.put(collection, new Refusal(tables.now(), cause, awaited, isOfQuery));
        return cause;
    }

    /** Notes that a query has succeeded. */
    void endQuery(Space collection) {
        last.computeIfPresent(collection, (same, refusal) -> refusal.isOfQuery() ? null : refusal);
    }

    /** Whether a refusal of a collection will be reported for at least half of {@link #REPORTED}. */
    private boolean isRecent(Space collection) {
        Refusal refusal = last.get(collection);
        return refusal != null
                && refusal.awaited() == null
                && refusal.time().plus(REPORTED.dividedBy(2)).isAfter(tables.now());
    }

    void end(Space collection) {
        last.remove(collection);
    }

    /** Returns the cause for each collection. Reads from disk. */
    SortedMap<Space, String> causes() {
        SortedMap<Space, String> causes = new TreeMap<>();
        last.forEach((collection, refusal) -> {
            SetId awaited = refusal.awaited();
            if (refusal.time().plus(REPORTED).isAfter(tables.now())
                    && (awaited == null || tables.note(awaited).isPresent())) {
                causes.put(collection, refusal.cause());
            }
        });
        return causes;
    }

    /** As {@link #causes}, with the collections whose missing write sets will fail the next read. */
    SortedMap<Space, String> causesAndComing(CurrentState now) {
        SortedMap<Space, String> causes = causes();
        // Until an import has ended, the list has every write set of the Go peer.
        if (!tables.chain.conditions().has(Condition.IMPORTING)) {
            for (MissingCount count : tables.counts.list()) {
                Space collection = count.collection();
                if (count.outstanding() > 0 && !tables.acceptsEveryLoss(collection)) {
                    overdue(now, collection).ifPresent(set -> causes.putIfAbsent(collection, causeOf(set)));
                }
            }
        }
        return causes;
    }

    /**
     * Looks for keys that have outlived their missing write sets, which the list no longer shows, and renews the report of each before it lapses.
     * Only a change of metadata renews a key, so other chaincodes cost nothing. Reads from disk.
     */
    void searchOutlivedKeys(CurrentState now) {
        for (ByteString chaincode : tables.state.namespacesWithMetadata()) {
            for (ByteString name : tables.chain
                    .use(open -> CollectionVersions.read(open, chaincode))
                    .newest()
                    .keySet()) {
                Space collection = new Space(chaincode, name);
                if (!isRecent(collection)) {
                    try (StateSnapshot snapshot = tables.state.snapshot()) {
                        new QueryCheck(
                                        tables,
                                        now,
                                        new StoredPrivateValues(tables, snapshot, now),
                                        snapshot,
                                        collection)
                                .rehearse();
                    }
                }
            }
        }
    }

    /** Returns the newest write set that a listener needs, and that is not about to arrive. A query needs no others. */
    private Optional<SetId> overdue(CurrentState now, Space collection) {
        long freshSince = tables.firstSecondOf(StoredPrivateValues.FRESH);
        CollectionLookup collections = new CollectionLookup(tables.chain, now);
        List<SetId> found = new ArrayList<>();
        try (StateSnapshot snapshot = tables.state.snapshot()) {
            long height = snapshot.height();
            return snapshot.read((open, options) -> {
                MissingIndex.walk(open, options, collection, (id, note) -> {
                    if (id.block() < height
                            && note.since() < freshSince
                            && DeliveryCheck.isEntitled(tables, collections, id)) {
                        found.add(id);
                    }
                    return found.isEmpty();
                });
                return found.stream().findFirst();
            });
        }
    }
}
