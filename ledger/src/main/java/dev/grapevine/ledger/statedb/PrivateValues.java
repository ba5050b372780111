package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.state.EntryCursor;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import java.util.Collections;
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

    /** As {@link LedgerMoment#scanPrivate}. */
    KeyCursor scan(Space collection, ByteString start, ByteString end);
}
