package dev.grapevine.comm;

import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.IdentityStore;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The addresses that members name as their own. A member may name any, so that we dial who has nothing to do with gossip: until a peer has been
 * found where it says, the attempts are counted, for itself and for its organisation, which may certify as many members as it likes.
 */
final class ClaimedAddresses {
    /** Attempts in a {@link #PERIOD} to reach one peer where it has not been found yet. */
    static final int OF_A_PEER = 10;
    /** The same for all peers of an organisation together. */
    static final int OF_AN_ORGANISATION = 300;

    static final Duration PERIOD = Duration.ofMinutes(1);

    private final Scheduler scheduler;
    private final IdentityStore identities;
    /** Peers at the addresses where they were found. */
    private final Map<PkiId, String> found = BoundedMap.ofLastPut(CommLimits.DIALS);

    private final Map<PkiId, Integer> attempts = new HashMap<>();
    private final Map<Optional<MspId>, Integer> attemptsOfOrganisations = new HashMap<>();
    private long periodEnd;

    ClaimedAddresses(IdentityStore identities, Scheduler scheduler) {
        this.scheduler = scheduler;
        this.identities = identities;
    }

    /** Whether we have an address from our own configuration, or have found the peer there. */
    boolean isCertain(RemotePeer peer) {
        return peer.pkiId() == null || peer.endpoint().equals(found.get(peer.pkiId()));
    }

    /** Returns the peer with the address at which it was last found. */
    Optional<RemotePeer> lastFound(PkiId pkiId) {
        return Optional.ofNullable(found.get(pkiId)).map(endpoint -> new RemotePeer(endpoint, pkiId));
    }

    /** Whether a peer may be dialled now. Counts as an attempt. */
    boolean mayTry(RemotePeer peer) {
        PkiId pkiId = peer.pkiId();
        if (pkiId == null || isCertain(peer)) {
            return true;
        }
        long now = scheduler.nanoTime();
        if (now - periodEnd >= 0) {
            attempts.clear();
            attemptsOfOrganisations.clear();
            periodEnd = now + PERIOD.toNanos();
        }
        Optional<MspId> organisation = identities.organisationOf(pkiId);
        if (attempts.getOrDefault(pkiId, 0) >= OF_A_PEER
                || attemptsOfOrganisations.getOrDefault(organisation, 0) >= OF_AN_ORGANISATION) {
            return false;
        }
        attempts.merge(pkiId, 1, Integer::sum);
        attemptsOfOrganisations.merge(organisation, 1, Integer::sum);
        return true;
    }

    /** A peer has proven its identity at an address, so the failed attempts to reach that address no longer count. */
    void found(PkiId pkiId, String endpoint) {
        found.put(pkiId, endpoint);
        Integer forgiven = attempts.remove(pkiId);
        if (forgiven != null) {
            attemptsOfOrganisations.computeIfPresent(
                    identities.organisationOf(pkiId), (of, count) -> Math.max(0, count - forgiven));
        }
    }
}
