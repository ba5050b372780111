package dev.grapevine.ledger.pvtstore;

import dev.grapevine.ledger.privatedata.MissingCount;
import dev.grapevine.ledger.state.Space;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** How many sets each collection lacks, and since when. One thread at a time changes the counts; any thread may read them. */
final class MissingCounts {
    private static final int MINUTE = 60;

    /** Sets by collection and by the minute in which their lack was noted. */
    private final Map<Space, ConcurrentNavigableMap<Long, Long>> sets = new ConcurrentSkipListMap<>();

    void clear() {
        sets.clear();
    }

    /** @param since in seconds since the epoch */
    void add(Space collection, long since, long change) {
        sets.computeIfAbsent(collection, first -> new ConcurrentSkipListMap<>())
                .merge(
                        Math.floorDiv(since + MINUTE - 1, MINUTE),
                        change,
                        (old, more) -> old + more == 0 ? null : old + more);
    }

    boolean lacksAny(Space collection) {
        Map<Long, Long> minutes = sets.get(collection);
        return minutes != null && !minutes.isEmpty();
    }

    /** The collections that lack any set. */
    List<MissingCount> list() {
        List<MissingCount> counts = new ArrayList<>();
        sets.forEach((collection, minutes) -> Optional.ofNullable(minutes.firstEntry())
                .ifPresent(oldest -> counts.add(new MissingCount(
                        collection,
                        minutes.values().stream().mapToLong(Long::longValue).sum(),
                        Instant.ofEpochSecond(oldest.getKey() * MINUTE)))));
        return counts;
    }
}
