package dev.grapevine.comm;

import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Verdict;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Bytes between authenticated peers: at most one live link per PKI-ID, whoever dialled. On the loop only. */
public interface Comm {
    /**
     * Sends to each peer, over its live link or a new one. Never blocks and reports nothing: a full lane drops the message
     * and counts it, a peer that cannot be reached is presumed dead ({@link #onPresumedDead}).
     */
    void send(SignedGossipMessage message, Collection<RemotePeer> peers);

    /** As the other, to one peer. */
    default void send(SignedGossipMessage message, RemotePeer peer) {
        send(message, List.of(peer));
    }

    /** Sends to one peer, and follows what becomes of the message. */
    default Transfer transfer(SignedGossipMessage message, RemotePeer peer) {
        send(message, peer);
        return Transfer.UNTRACKED;
    }

    /**
     * Sends to each peer and waits for acknowledgements that repeat the message's nonce.
     *
     * @param message has a random outer nonce
     * @param minimum enough successes to be done early
     * @param done told once, within {@code timeout}: for each peer an empty text for success or what went wrong
     */
    void sendWithAck(
            SignedGossipMessage message,
            Collection<RemotePeer> peers,
            int minimum,
            Duration timeout,
            Consumer<Map<RemotePeer, String>> done);

    /** Drops a bulk message that still waits in the queue of a peer's link. */
    default void withdraw(SignedGossipMessage message, PkiId peer) {}

    /**
     * Compresses a message with blocks once, for all peers to which it will be sent. Each link then sends the form that its peer accepts.
     *
     * @param done gets the message to send; at once and unchanged if it is not to be compressed
     */
    default void compress(SignedGossipMessage message, Consumer<SignedGossipMessage> done) {
        done.accept(message);
    }

    /** Dials and pings without a handshake. */
    void probe(RemotePeer peer, Consumer<Verdict<Boolean>> done);

    /**
     * Probes like {@link #probe}, but spares a peer whose link {@linkplain #isBroken is broken} the handshake that would prove its address. The
     * answer may therefore come from another peer.
     */
    default void ping(RemotePeer peer, Consumer<Verdict<Boolean>> done) {
        probe(peer, done);
    }

    /**
     * Pings a peer at the address where it has last proven its identity. Such pings use up no attempts at an address that is only claimed.
     *
     * @param afresh whether to open a new connection, because the old one may be dead
     */
    default void redial(PkiId peer, boolean afresh, Consumer<Boolean> answered) {}

    /** Whether a peer has proven its identity to a dial of this node. Otherwise {@link #redial} does nothing. */
    default boolean wasDialled(PkiId peer) {
        return false;
    }

    /** Whether a peer has last proven its identity at this address, so that a {@link #probe} is only a ping. */
    default boolean wasFoundAt(RemotePeer peer) {
        return false;
    }

    /** Begins a running dial again, because it was started while the peer could not be reached. */
    default void restartDial(PkiId peer) {}

    /** Ends the backoff of dials to a peer that is known to be back. */
    default void resetBackoff(PkiId peer) {}

    /** Whether bulk data has arrived from a peer in the last two seconds, even if no message is complete yet. */
    default boolean isReceiving(PkiId peer) {
        return false;
    }

    /** Whether bulk data has arrived from a peer, or has been written to it, in the last two seconds. */
    default boolean hasCarriedBulk(PkiId peer) {
        return false;
    }

    /** Whether a message to a peer would still be on its way on a thin line, which takes a second for every 128 KiB. */
    default boolean mayBeSending(PkiId peer) {
        return false;
    }

    /** Whether the link from a peer is a bottleneck: in the last two seconds, one message was still arriving after a noticeable time. */
    default boolean isReceivingSlowly(PkiId peer) {
        return false;
    }

    /** Whether nothing has arrived on a peer's link for so long, although this node is reading it. */
    default boolean isSilent(PkiId peer, Duration time) {
        return false;
    }

    /** Sets the listener for peers whose link has been silent for the whole timeout of an acknowledgement. */
    default void onSilent(Consumer<PkiId> listener) {}

    /** Whether a large message of a peer has begun to arrive, and is not complete yet. */
    default boolean isWithinMessage(PkiId peer) {
        return false;
    }

    /** Sets the listener that is called a few times a second while bulk data keeps arriving from a peer. */
    default void onReceiving(Consumer<PkiId> listener) {}

    /** Dials, shakes hands as a probe and hangs up; gives the identity found there (the deep probe). */
    void handshake(RemotePeer peer, Consumer<Verdict<ConnectionInfo>> done);

    /** Closes the live link to a peer, if any. */
    void close(PkiId peer, String reason);

    /** The other end of the live link to a peer. */
    Optional<ConnectionInfo> connection(PkiId peer);

    /** Sets the one receiver of all messages of established links, except ConnEstablish, Acknowledgement and Empty without extension. */
    void onMessage(Consumer<ReceivedMessage> receiver);

    /** Sets who is told of peers that could not be reached or whose link broke while writing. */
    void onPresumedDead(Consumer<PkiId> listener);

    /**
     * Sets the listener for peers at whose endpoint nothing listens, since their process has ended. It is called before the listener for
     * presumed deaths.
     */
    void onRefused(Consumer<PkiId> listener);

    /**
     * Sets the listener for peers whose only link has broken: its connection was lost, and neither side had closed it. A duplicate link that
     * ends does not count.
     */
    default void onBroken(Consumer<PkiId> listener) {}

    /** Whether the last link to a peer has {@linkplain #onBroken broken}, and the peer has neither connected nor answered a ping since. */
    default boolean isBroken(PkiId peer) {
        return false;
    }

    /** Sets the listener for peers that answer but share no channel with this node any more. */
    void onParted(Consumer<PkiId> listener);

    /** Sets who is told of the old PKI-ID when another one of the same organisation answers at its endpoint. */
    void onIdentitySwitch(Consumer<PkiId> listener);
}
