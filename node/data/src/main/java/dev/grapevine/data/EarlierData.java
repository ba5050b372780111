package dev.grapevine.data;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the saved values that may have been deleted without a trace. Earlier releases kept no record of a deletion after its tombstone, but
 * signed every current value again in time. So a value of theirs is in doubt if other members of its organisation lack it, but
 * have writes from both before and after its lapse.
 */
final class EarlierData {
    private final Logger log = LoggerFactory.getLogger(EarlierData.class);
    private final ScopeParts parts;
    private final Instant started;
    private boolean isDecided;
    private Instant othersBegan = Instant.MAX;
    private Instant othersWrote = Instant.MIN;

    EarlierData(ScopeParts parts) {
        this.parts = parts;
        this.started = parts.started().minus(SharedEntries.turn(parts.limits()));
    }

    /** Notes an entry from another member. Members that have only just started themselves prove nothing. */
    void received(Entry entry) {
        if (entry.time().isBefore(started) && parts.isOfThisOrganisation(entry)) {
            othersBegan = Collections.min(List.of(othersBegan, entry.time()));
            othersWrote = Collections.max(List.of(othersWrote, entry.time()));
        }
    }

    /** Sets the doubtful values aside, before the first turn of renewal. */
    void setAside(ScopeSaver saver) {
        if (isDecided) {
            return;
        }
        isDecided = true;
        List<Entry> unknown = parts.store().lapsed().stream()
                .filter(entry -> entry.reading().hasDeletions()
                        && !entry.claim().hasSerial()
                        && entry.written().isPresent()
                        && parts.isOfThisOrganisation(entry))
                .toList();
        List<Entry> doubtful = unknown.stream()
                .filter(entry -> entry.end().isAfter(othersBegan) && entry.end().isBefore(othersWrote))
                .toList();
        if (doubtful.size() < unknown.size()) {
            log.warn(
                    "Keeping lapsed shared data of an earlier release; a key that such a release deleted while this member was off can return: scope={} entries={}",
                    parts.scope(),
                    unknown.size() - doubtful.size());
        }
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
