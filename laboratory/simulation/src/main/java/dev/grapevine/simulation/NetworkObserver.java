package dev.grapevine.simulation;

import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.Rejection;

/** Watches what the peers of a network come to. */
public interface NetworkObserver {
    /** A block has become durable at a peer. */
    default void committed(SimulatedPeer peer, VerifiedBlock block) {}

    /**
     * A peer has refused something.
     *
     * @param whom it blames: a connection, a PKI-ID, or an address
     */
    default void refused(SimulatedPeer by, Object whom, Rejection why) {}

    /** A peer has declared another one dead that it believed alive until now. */
    default void declaredDead(SimulatedPeer by, SimulatedPeer whom) {}
}
