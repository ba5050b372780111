package dev.grapevine.peer.gopeers;

import dev.grapevine.proto.extension.Route;

/** How far into the chain Go peers may have blocks from this peer. A block that they may have clears all earlier ones. */
final class Clearance {
    private long clearedEnd;
    /** The end of the blocks that Grapevine peers have given them, or are about to. */
    private long givenEnd;
    /** The end of the blocks about which a supplier has decided. */
    private long decidedEnd;

    private Route.ForGoPeers reason = Route.ForGoPeers.CONFIGURED;

    /** Notes a decision about a block, and returns whether that has cleared it. */
    boolean note(long number, Route.ForGoPeers decision) {
        boolean before = isCleared(number);
        long end = number + 1;
        decidedEnd = Math.max(decidedEnd, end);
        switch (decision) {
            case CONFIGURED, NEEDED -> {
                reason = decision;
                givenEnd = Math.max(givenEnd, end);
                clearedEnd = Math.max(clearedEnd, end);
            }
            case CIRCULATING -> clearedEnd = Math.max(clearedEnd, end);
            case DEFERRED -> givenEnd = Math.max(givenEnd, end);
            case WITHHELD, UNRECOGNIZED -> {}
        }
        return !before && isCleared(number);
    }

    long end() {
        return clearedEnd;
    }

    boolean isCleared(long number) {
        return number < clearedEnd;
    }

    boolean isGiven(long number) {
        return number < givenEnd;
    }

    /** Whether a Go peer that has this block must have it from elsewhere. */
    boolean isWithheld(long number) {
        return !isGiven(number) && number < decidedEnd;
    }

    Route.ForGoPeers instructionFor(long number) {
        if (isCleared(number)) {
            return isGiven(number) ? reason : Route.ForGoPeers.CIRCULATING;
        }
        return isGiven(number) ? Route.ForGoPeers.DEFERRED : Route.ForGoPeers.WITHHELD;
    }
}
