package dev.grapevine.gossipservice.supply;

import java.util.Set;

/**
 * Everything that {@link SupplyDecision} knows about a channel at one moment.
 *
 * @param holding the facts that are true
 * @param rank how many other peers with this peer's role have a smaller PKI-ID; 0 while another peer supplies blocks
 * @param now the scheduler's time, in nanoseconds
 */
public record SupplyFacts(Set<Fact> holding, int rank, long now) {
    public enum Fact {
        // The settings.

        ELECTS,
        /** A follower may connect to the orderers, and peers exchange their roles. */
        HAS_FALLBACK,
        /** Pulled blocks are pushed to other peers. */
        PUSHES,
        /** Go peers get this peer's blocks and leadership messages too. */
        INCLUDES_GO_PEERS,

        // This peer.

        LEADS,
        HALTED,
        CANNOT_COMMIT,
        /** Its certificate has expired, or its HSM is down. */
        CANNOT_SIGN,
        SHUTTING_DOWN,
        /** Other peers of the zone are clearly ahead. */
        TRAILS,
        /** Another peer's messages wait behind large ones on a slow link. */
        HEARS_LATE,
        /** No peer serves the next block. */
        UNSERVED,
        /** Its gateway has had a transaction accepted since the start. */
        HAS_SUBMITTED,
        /** Such a transaction has brought no block in time. */
        BLOCK_IS_LATE,

        // Its stream from the ordering service.

        PULLS,
        STREAM_WORKS,
        /** The orderer may be withholding blocks. */
        STREAM_IN_DOUBT,
        /** The stream has been lacking for less than a second. */
        RECONNECTING,
        /** The stream has been lacking for {@link SupplyDecision#LASTING}. */
        STREAM_LOST,
        /** The ledger has had no room for a block for {@link SupplyDecision#LASTING}. */
        STREAM_PAUSED,
        /** Every orderer has failed. */
        CUT_OFF,
        /** An orderer that has served this peer does not respond. */
        ORDERER_LOST,

        // The announcements of the other peers of its zone. The last three are stated only without a supplier.

        /** A leader or a stand-in announces a stream on which this peer can rely. */
        SUPPLIED,
        /** That supplier is a stand-in. */
        SUPPLIED_BY_STAND_IN,
        /** A peer announces a stream, even if it doubts it. */
        SIBLING_PULLS,
        /** A leader announces that it supplies no blocks. One of another zone counts if no zone has a supplier. */
        SIBLING_UNABLE,
        /** A peer announces no role, like a Go peer. */
        SIBLING_SILENT,
        /** A peer of another zone announces a stream. */
        OTHER_ZONE_PULLS
    }

    public boolean is(Fact fact) {
        return holding.contains(fact);
    }
}
