package dev.grapevine.discovery.liveness;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Pending;
import dev.grapevine.comm.ReceivedMessage;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Timestamp;
import dev.grapevine.proto.extension.Extension;
import java.util.Optional;
import java.util.function.Consumer;

/** The services that the liveness protocol needs of the membership, the links and the identities around it. On the loop only. */
public interface LivenessPorts {
    /** Sends over the link to a peer, dialling it if there is none. */
    void send(PkiId peer, Extension message);

    boolean isLinked(PkiId peer);

    /** Tries the peer's gRPC Ping; told false if that fails. */
    void ping(PkiId peer, Consumer<Boolean> answered);

    /** The time of the newest alive message known of a living peer, or of ourselves; empty if it is not alive. */
    Optional<Timestamp> lastHeard(PkiId peer);

    /** The same of a peer that is known to be dead; empty if it is alive or unknown. */
    Optional<Timestamp> lastKnown(PkiId peer);

    /** The same of a peer that this node has declared failed; empty if it is alive, has left, or was only listed as dead. */
    Optional<Timestamp> lastBeforeFailure(PkiId peer);

    /** Sends a peer its own last alive message, which may be from another process with its identity. */
    void echo(PkiId peer);

    /** Signs a statement of ours. */
    Pending<SignedGossipMessage> sign(Extension statement);

    /** Makes a new alive message of ours, newer than all before. */
    Pending<SignedGossipMessage> refute();

    /** Whether a receiver may know of a peer. */
    default boolean mayHearOf(PkiId subject, PkiId receiver) {
        return true;
    }

    /** A statement as a receiver may hear it; empty if it may not hear of that peer at all. */
    Optional<SignedGossipMessage> forReceiver(Rumour rumour, PkiId receiver);

    /**
     * Parses a statement.
     *
     * @throws MalformedMessageException if it is no gossip message
     */
    SignedGossipMessage parse(ByteString statement) throws MalformedMessageException;

    /** Checks a peer's signature off the loop; {@code genuine} runs only if it is good. */
    void verify(SignedGossipMessage statement, PkiId signer, ReceivedMessage source, Runnable genuine);

    /** Whether a leave message in a peer's name is being verified. */
    boolean isVerifyingFarewell(PkiId peer);

    /** Runs a task on the loop after the checks of what has come until now. */
    void afterChecks(Runnable task);

    /** Counts what a peer should not have said. */
    void reject(ReceivedMessage source, String reason, String detail);
}
