package dev.grapevine.ledger.pvtstore;

import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.state.Space;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The collections of which a read has lately failed for lack of private data, for the peer's findings. Safe from any thread. */
final class RefusedReads {
    /** A refusal is reported for this long, unless its cause ends earlier. */
    static final Duration REPORTED = Duration.ofMinutes(10);

    private final PrivateTables tables;
    private final Map<Space, Refusal> last = new ConcurrentSkipListMap<>();

    /** @param awaited the missing write set whose arrival ends the cause; null if the cause is not on the list */
    private record Refusal(
            Instant time, String cause, @Nullable SetId awaited) {}

    RefusedReads(PrivateTables tables) {
        this.tables = tables;
    }

    /** Records a refusal for a missing write set, and returns its cause. */
    String add(SetId missing) {
        String cause = "the write set of transaction " + missing.place() + " has not arrived";
        last.put(missing.collection(), new Refusal(tables.now(), cause, missing));
        return cause;
    }

    /** Records any other refusal, and returns its cause. */
    String add(Space collection, String cause) {
        last.put(collection, new Refusal(tables.now(), cause, null));
        return cause;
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
}
