package dev.grapevine.interop.coexistence;

import java.util.EnumSet;
import java.util.Set;

/** How the Go peers of Org1 are configured to get blocks. */
enum Roles {
    /** The release's sample configuration, in which each peer pulls for itself. */
    SAMPLE,
    /** They elect a leader. */
    ELECTED,
    /** One is a static leader, and the other a static follower. */
    GO_LEADS,
    /** Both are static followers, and the member under test is their only leader. */
    MEMBER_LEADS;

    boolean isStaticLeader(Seat seat) {
        return switch (this) {
            case SAMPLE -> true;
            case ELECTED -> false;
            case GO_LEADS -> seat == Seat.PEER1;
            case MEMBER_LEADS -> seat == Seat.MEMBER;
        };
    }

    /**
     * Returns the peers whose configuration gives them a source of blocks.
     *
     * @param impaired the peers that are stopped or frozen, cannot write, or have no route to the orderers
     */
    Set<Seat> supplied(Set<Seat> impaired) {
        boolean leaderless = switch (this) {
            case SAMPLE, ELECTED -> false;
            case GO_LEADS, MEMBER_LEADS -> impaired.stream().anyMatch(this::isStaticLeader);
        };
        Set<Seat> supplied = leaderless ? EnumSet.of(Seat.WITNESS) : EnumSet.allOf(Seat.class);
        supplied.removeAll(impaired);
        return supplied;
    }
}
