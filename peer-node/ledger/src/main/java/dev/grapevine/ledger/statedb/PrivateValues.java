package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.simulator.RetryLaterException;
import dev.grapevine.ledger.state.EntryCursor;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The private values that this peer has for the hashes in a snapshot of the state. One thread at a time. */
public interface PrivateValues {
    /** For a peer that stores no private data. */
    PrivateValues NONE = new PrivateValues() {
        @Override
        public @Nullable StateEntry get(Space collection, ByteString key) {
            return null;
        }

        @Override
        public KeyCursor scan(Space collection, ByteString start, ByteString end) {
            return EntryCursor.of(Collections.emptyIterator());
        }
    };

    /** As {@link LedgerMoment#privateValue}. */
    @Nullable
    StateEntry get(Space collection, ByteString key);

    /**
     * The values of a collection that belong to the snapshot and have arrived since it was taken.
     *
     * @throws RetryLaterException if such values are being pulled
     * @throws EndorsementException if the collection has a key whose value is missing, unless that loss is accepted
     */
    default List<KeyedEntry> arrivedLate(Space collection) {
        return List.of();
    }

    /**
     * Checks a value that another reader has found in the snapshot, before it is served.
     *
     * @throws ReadRefusedException if its key has been purged since
     */
    default void requireNotPurged(Space collection, KeyedEntry found) {
        // Without a store of private data, nothing is purged.
    }

    /** As {@link LedgerMoment#scanPrivate}. */
    KeyCursor scan(Space collection, ByteString start, ByteString end);
}
