package dev.grapevine.gossipservice.privdata;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The other peers of a channel, with which private data is exchanged. Implemented over the channel layer; called on the loop. */
public interface ChannelMembers {
    /**
     * A peer that is alive and in the channel.
     *
     * @param identity the serialised msp.SerializedIdentity
     * @param extended whether the peer speaks Grapevine's extensions; if not, it is a plain Fabric peer
     * @param height number of blocks that the peer has announced
     */
    record Member(RemotePeer peer, ByteString identity, boolean extended, long height) {}

    /** All peers, in an order that is the same in every run. */
    List<Member> all();

    /** Our own serialised identity. */
    ByteString self();

    /** The serialised identity of a peer, if it is known. */
    Optional<ByteString> identity(PkiId peer);

    /** Whether the connection to a member has broken, and the member has not been reached since. */
    default boolean isCutOff(RemotePeer member) {
        return false;
    }

    /** Whether a member has reported within some time that bulk data from this peer is arriving. */
    default boolean isReceiving(RemotePeer member, Duration within) {
        return false;
    }

    /** Sends without blocking and without a promise. */
    void send(SignedGossipMessage message, RemotePeer receiver);

    /** Drops a message that has not left for a receiver yet. */
    default void withdraw(SignedGossipMessage message, RemotePeer receiver) {}

    /**
     * Sends a message that is to be acknowledged.
     *
     * @param done told once how many have acknowledged it, when all have answered or the time is over
     */
    void push(SignedGossipMessage message, List<RemotePeer> receivers, Duration patience, Consumer<Copies> done);
}
