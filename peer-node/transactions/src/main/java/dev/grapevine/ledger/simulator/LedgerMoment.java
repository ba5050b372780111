package dev.grapevine.ledger.simulator;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.state.WorldState;
import java.util.Iterator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The ledger of a channel as it was after one block. Commits go on meanwhile and wait for nobody who reads here: results of a transaction hold
 * versions, and are judged by them later. One thread at a time. Close it.
 */
public interface LedgerMoment extends WorldState, AutoCloseable {
    /** Number of blocks that are worked in. */
    long height();

    /** Equal for two moments of a channel only if their chaincode definitions and approvals are. Heights alone do not tell: a rebuild may correct a state. */
    default Object revision() {
        return height();
    }

    /** The state as CouchDB would offer it; empty if the channel's Go peers use LevelDB. */
    default Optional<DocumentState> documents() {
        return Optional.empty();
    }

    /** Limits the memory and the time of the reads that run in its turns. */
    default ReadTurns turns() {
        return new ReadTurns();
    }

    /**
     * The entry of a private key with its plain value; null if this peer has none. It may be older than the hash in the state.
     *
     * @throws RetryLaterException if the value is being pulled
     */
    @Nullable
    StateEntry privateValue(Space collection, ByteString key);

    /**
     * The private keys from {@code start} on that this peer has, up to and without {@code end}, which may be empty for the last. Close it.
     *
     * @throws RetryLaterException if values of the collection are being pulled
     * @throws EndorsementException if values are still missing for which a Go peer would be holding the commit
     */
    KeyCursor scanPrivate(Space collection, ByteString start, ByteString end);

    /** The changes to a public key, the newest first. */
    Iterator<KeyModification> history(ByteString chaincode, ByteString key);

    /** The changes to a public key from a position back, which is included. */
    default Iterator<KeyModification> history(ByteString chaincode, ByteString key, Height newest) {
        return Iterators.filter(
                history(chaincode, key), change -> change.version().compareTo(newest) <= 0);
    }

    @Override
    void close();
}
