package dev.grapevine.node;

import dev.grapevine.base.cache.DigestCache;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.IdentityStore;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.proto.PkiId;
import java.util.Optional;

/** The names of members in their certificates, which no other member of their organisation can have. On the loop only. */
public final class MemberNames {
    private final IdentityStore identities;
    private final Scheduler scheduler;
    /** Reading a certificate for each member each time would take long. */
    private final DigestCache<String> known = new DigestCache<>();

    MemberNames(IdentityStore identities, Scheduler scheduler) {
        this.identities = identities;
        this.scheduler = scheduler;
    }

    /** The name of a member; one whose certificate is gone has a number instead. */
    public String of(PkiId member) {
        String name = known.get(member.bytes());
        if (name != null) {
            return name;
        }
        Optional<String> found = identities.get(member, scheduler.wallTime()).map(ValidIdentity::commonName);
        found.ifPresent(read -> known.put(member.bytes(), read, (long) Character.BYTES * read.length()));
        return found.orElseGet(member::toString);
    }
}
