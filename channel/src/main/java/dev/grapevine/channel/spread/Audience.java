package dev.grapevine.channel.spread;

import dev.grapevine.comm.Transfer;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.Route;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The peers of our zone in the channel, and what we have ourselves, as the spreading of blocks sees them. */
public interface Audience {
    PkiId self();

    /** Living members that speak our extensions, without ourselves. */
    List<NetworkMember> capable();

    /** Living members that are plain Fabric peers. */
    List<NetworkMember> plain();

    /** Whether a member, which may be this peer, announces a stream from an orderer. It is told of blocks, and is sent only those that it requests. */
    default boolean pulls(PkiId peer) {
        return false;
    }

    /** Whether a block may be pushed to the {@link #plain} members. */
    default boolean mayGoToPlain(long number) {
        return true;
    }

    default Route.ForGoPeers instructionFor(long number) {
        return Route.ForGoPeers.CONFIGURED;
    }

    /** Takes the instruction of a peer about a verified block, which may change {@link #mayGoToPlain}. */
    default void instructed(long number, Route route) {}

    boolean isAlive(PkiId peer);

    /** Whether there is a link with a peer now. */
    boolean isLinked(PkiId peer);

    /** Whether the link with a peer has broken, and the peer has not been reached since. */
    default boolean isBroken(PkiId peer) {
        return false;
    }

    /** Peers with whom there is a link anyway, of which everybody has about as many: our neighbours on the ring of probes. */
    List<PkiId> neighbours();

    /** The height that a peer has announced; 0 if it has announced none. */
    long heightOf(PkiId peer);

    /** A peer itself says how many blocks it has. */
    void heard(PkiId peer, long height);

    /** Blocks we have committed. */
    long height();

    /** The first block that we would not keep now because it is too far ahead of our chain. */
    long limit();

    /** Whether state transfer or our own stream expects a block from a source that is not late. */
    default boolean isRequested(long number) {
        return false;
    }

    /** The message of a block we have verified, without a route; empty if it is not held any more. */
    Optional<SignedGossipMessage> held(BlockName block);

    /** Sends a message as it is. */
    void send(SignedGossipMessage message, PkiId peer);

    /** Sends a block, and follows what becomes of it. */
    default Transfer transfer(SignedGossipMessage message, PkiId peer) {
        send(message, peer);
        return Transfer.UNTRACKED;
    }

    /** When a peer has last reported that our data is arriving. */
    default OptionalLong progressAt(PkiId peer) {
        return OptionalLong.empty();
    }

    /** How long a peer took to answer a probe; empty if it is not probed. */
    default Optional<Duration> roundTripTo(PkiId peer) {
        return Optional.empty();
    }

    /** Whether a peer's link has lately carried bulk data of any kind, in either direction. */
    default boolean hasCarriedBulk(PkiId peer) {
        return false;
    }

    /** Whether a peer's link is in the middle of a large message, or has lately been slow to bring one. */
    default boolean isBusy(PkiId peer) {
        return false;
    }

    /** Sends an extension for the channel. */
    void send(Extension extension, PkiId peer);
}
