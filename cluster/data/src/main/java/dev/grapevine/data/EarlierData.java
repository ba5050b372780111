package dev.grapevine.data;

import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the saved values that may have been deleted without a trace. Earlier releases kept no record of a deletion after its tombstone, but
 * signed every current value again in time. So a value of theirs is in doubt if other members were writing after it had lapsed, and lack it.
 */
final class EarlierData {
    private final Logger log = LoggerFactory.getLogger(EarlierData.class);
    private final ScopeParts parts;
    private final Instant started;
    private Instant othersWrote = Instant.MIN;

    EarlierData(ScopeParts parts) {
        this.parts = parts;
        this.started = parts.ports().scheduler().wallTime().minus(SharedEntries.turn(parts.limits()));
    }

    /** Notes an entry from another member. Members that have only just started themselves prove nothing. */
    void received(Entry entry) {
        if (entry.time().isBefore(started) && entry.time().isAfter(othersWrote)) {
            othersWrote = entry.time();
        }
    }

    /** Sets the doubtful values aside, once this member has caught up. */
    void setAside(ScopeSaver saver) {
        List<Entry> doubtful = parts.store().lapsed().stream()
                .filter(entry -> entry.reading().hasDeletions()
                        && !entry.claim().hasSerial()
                        && entry.written().isPresent()
                        && entry.end().isBefore(othersWrote))
                .toList();
        if (!doubtful.isEmpty()) {
            log.warn(
                    "Setting aside shared data of an earlier release, which the other members may have deleted while this member was off: scope={} entries={} first={}",
                    parts.scope(),
                    doubtful.size(),
                    doubtful.get(0));
            saver.setAside(doubtful);
        }
    }
}
