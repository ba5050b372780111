package dev.grapevine.data;

import dev.grapevine.crypto.ValidIdentity;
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
        OwnWrites writes) {
    Optional<ValidIdentity> self() {
        return ports.peers().identityOf(ports.self().pkiId());
    }

    /** Whether this member has signed an entry, with any of its certificates. */
    boolean isOfThisMember(Entry entry) {
        return self().map(intake::memberOf).filter(entry.member()::equals).isPresent();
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
        return entry.written().isEmpty()
                        && slot.isObsolete(entry, ports.scheduler().wallTime())
                ? entry.time().plus(limits.lifetime().multipliedBy(2))
                : entry.until();
    }
}
