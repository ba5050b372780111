package dev.grapevine.peer.standalone;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Peers that get new certificates together take turns by the clock, so that they do not restart together. The last ready one skips its turns. */
final class RenewalTurn {
    private static final Logger LOG = LoggerFactory.getLogger(RenewalTurn.class);
    private static final int TURN_SECONDS = 40;

    /** The files are checked every 5 s, so one check falls into this first part of a turn. The rest is for the drain and the restart. */
    private static final int BEGIN_SECONDS = 7;

    /** The other peers may have been removed for good. */
    private static final Duration LONGEST_WAIT = Duration.ofDays(1);

    private final int own;
    private final int turns;
    private Instant waitsUntil = Instant.MAX;

    /** @param own this peer's turn, counted from 0 */
    RenewalTurn(int own, int turns) {
        this.own = own;
        this.turns = turns;
    }

    /**
     * Whether the peer may restart now. With an expired certificate it serves nobody, so it skips no turn shortly before, and needs none after.
     *
     * @param expiry when the first of the certificates in use expires
     */
    boolean allows(Instant now, Instant expiry, BooleanSupplier isLastReady) {
        if (turns == 1 || now.isAfter(expiry)) {
            return true;
        }
        long second = now.getEpochSecond();
        if ((second / TURN_SECONDS) % turns != own % turns || second % TURN_SECONDS >= BEGIN_SECONDS) {
            return false;
        }
        boolean isUrgent = now.plusSeconds(2L * turns * TURN_SECONDS).isAfter(expiry) || now.isAfter(waitsUntil);
        if (isUrgent || !isLastReady.getAsBoolean()) {
            return true;
        }
        if (waitsUntil.equals(Instant.MAX)) {
            waitsUntil = now.plus(LONGEST_WAIT);
            LOG.warn(
                    "Postponing the renewal for up to a day, because no other peer of the organisation is ready; PUT /certificates renews at once");
        }
        return false;
    }

    /** Notes that no renewal is waiting. */
    void reset() {
        waitsUntil = Instant.MAX;
    }
}
