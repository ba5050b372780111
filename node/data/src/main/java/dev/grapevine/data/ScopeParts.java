package dev.grapevine.data;

import dev.grapevine.crypto.ValidIdentity;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** The parts of one scope that its background tasks share. */
record ScopeParts(
        Scope scope,
        DataLimits limits,
        DataPorts ports,
        EntryStore store,
        Intake intake,
        Author author,
        OwnWrites writes,
        Instant started) {
    Optional<ValidIdentity> self() {
        return ports.peers().identityOf(ports.self().pkiId());
    }

    boolean isOfThisMember(Entry entry) {
        return author.isOfThisMember(entry);
    }

    boolean isOfThisOrganisation(Entry entry) {
        return entry.identity().mspId().equals(ports.self().mspId());
    }

    /** Whether this member is among those that sign an entry again. Nobody vouches for another organisation's data. */
    boolean answersFor(Entry entry) {
        return entry.reading().isInherited() ? isOfThisOrganisation(entry) : isOfThisMember(entry);
    }

    boolean mayWrite(String collection) {
        return intake.mayWrite(ports.self().serialized(), collection);
    }

    /** Returns until when an entry counts. A tombstone counts for two lifetimes, to beat older writes that its writer has not seen. */
    Instant neededUntil(Entry entry) {
        Slot slot = store.slotOf(entry.claim());
        if (!slot.isInForce(entry)) {
            return Instant.MIN;
        }
        if (entry.reading() == Reading.OWN && isOfThisMember(entry)) {
            // These values have no serial numbers, so only this entry records that the earlier ones are removed.
            return Instant.MAX;
        }
        if (entry.written().isPresent()
                || !slot.isObsolete(entry, ports.scheduler().wallTime())) {
            return entry.until();
        }
        Duration kept = limits.lifetime().multipliedBy(2);
        Instant usual = entry.time().plus(kept);
        // An earlier release did not record what a tombstone has deleted, so one that lapsed while this member was off
        // gets a second term.
        boolean isOnlyRecord = !entry.claim().hasSerial()
                && entry.end().isBefore(started)
                && !entry.end().isAfter(usual);
        return isOnlyRecord ? started.plus(kept) : usual;
    }
}
