package dev.grapevine.discovery.liveness;

import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Timestamp;

/** The findings that {@link Swim} reports to the membership. Called on the loop. */
public interface LivenessListener {
    /** An alive message, not yet verified, has come as a rumour. */
    void alive(SignedGossipMessage message, ReceivedMessage source);

    /** A suspicion has run out: the peer is dead. */
    void failed(PkiId peer, String why);

    /** A suspicion of a peer has begun. */
    default void suspected(PkiId peer) {}

    /** A peer has said farewell, which outdates its alive messages up to that time. */
    void departed(PkiId peer, Timestamp time);
}
