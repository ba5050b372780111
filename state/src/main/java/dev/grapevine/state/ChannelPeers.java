package dev.grapevine.state;

import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.List;

/** The other peers of a channel, as state transfer sees them. Implemented over the channel layer; called on the loop. */
public interface ChannelPeers {
    /**
     * A peer that is alive and has not left the channel.
     *
     * @param height number of blocks it says it has (StateInfo's ledger height); nobody has checked that
     * @param first number of the first block it has; 0 if it says nothing else
     * @param ownOrganisation whether it is of our organisation; such peers are asked first
     * @param revision of Grapevine's extensions it speaks; 0 for a plain Fabric peer
     */
    record Candidate(PkiId pkiId, long height, long first, boolean ownOrganisation, int revision) {}

    /** All peers, in an order that is the same in every run. */
    List<Candidate> peers();

    /** The peers that announce more than so many blocks. */
    default List<Candidate> above(long height) {
        return peers().stream()
                .filter(peer -> Long.compareUnsigned(peer.height(), height) > 0)
                .toList();
    }

    /** Whether a peer is known to be in our zone. Without labels, the zone is the organisation. */
    default boolean isInZone(Candidate peer) {
        return peer.ownOrganisation();
    }

    /** Whether any label of a zone is in force. */
    default boolean hasZones() {
        return false;
    }

    /** Whether labels are in force, and this peer is the one that brings blocks into its zone. */
    default boolean isEntrance() {
        return false;
    }

    /** Sends without blocking and without a promise. */
    void send(SignedGossipMessage message, PkiId peer);

    /** Whether gossip expects a block from this peer. A request would only put a second copy behind it. */
    default boolean isPushing(PkiId peer, long number) {
        return false;
    }

    /** Whether bulk data of this peer has arrived lately, at whatever speed. */
    default boolean hasSentLately(PkiId peer) {
        return false;
    }

    /** Whether a message of this peer has been arriving for a while and is still making progress, as on a slow link. */
    default boolean isSending(PkiId peer) {
        return false;
    }
}
