package dev.grapevine.peer.standalone;

import java.time.Instant;

/**
 * Peers that get new certificates together take turns by the clock, so that they do not restart together.
 *
 * @param own this peer's turn, counted from 0
 */
record RenewalTurn(int own, int turns) {
    private static final int TURN_SECONDS = 40;

    /** The files are checked every 5 s, so one check falls into this first part of a turn. The rest is for the drain and the restart. */
    private static final int BEGIN_SECONDS = 7;

    boolean allows(Instant now) {
        long second = now.getEpochSecond();
        return turns == 1 || ((second / TURN_SECONDS) % turns == own % turns && second % TURN_SECONDS < BEGIN_SECONDS);
    }
}
