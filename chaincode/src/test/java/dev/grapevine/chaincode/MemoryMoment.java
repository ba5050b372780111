package dev.grapevine.chaincode;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.simulator.PastWrite;
import dev.grapevine.ledger.simulator.PrivateCursor;
import dev.grapevine.ledger.simulator.PrivateValue;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A state in memory, without private values and history.
 *
 * @param whenClosed tells a test that the snapshot is released
 */
record MemoryMoment(Function<Space, NavigableMap<ByteString, StateEntry>> spaces, Object revision, Runnable whenClosed)
        implements LedgerMoment {
    @Override
    public @Nullable StateEntry get(Space space, ByteString key) {
        return spaces.apply(space).get(key);
    }

    @Override
    public @Nullable Height version(Space space, ByteString key) {
        StateEntry entry = get(space, key);
        return entry == null ? null : entry.version();
    }

    @Override
    public KeyCursor scan(ByteString namespace, ByteString start, ByteString end) {
        Iterator<Map.Entry<ByteString, StateEntry>> rows =
                spaces.apply(Space.ofPublic(namespace)).tailMap(start).entrySet().stream()
                        .takeWhile(row -> end.isEmpty()
                                || ByteString.unsignedLexicographicalComparator()
                                                .compare(row.getKey(), end)
                                        < 0)
                        .iterator();
        return new KeyCursor() {
            private Map.Entry<ByteString, StateEntry> row;

            @Override
            public boolean next() {
                row = rows.hasNext() ? rows.next() : null;
                return row != null;
            }

            @Override
            public ByteString key() {
                return row.getKey();
            }

            @Override
            public Height version() {
                return entry().version();
            }

            @Override
            public StateEntry entry() {
                return row.getValue();
            }

            @Override
            public void close() {
                // Nothing is held.
            }
        };
    }

    @Override
    public boolean hasMetadata(ByteString namespace) {
        return false;
    }

    @Override
    public long height() {
        return 2;
    }

    @Override
    public @Nullable PrivateValue privateValue(Space collection, ByteString key) {
        return null;
    }

    @Override
    public PrivateCursor scanPrivate(Space collection, ByteString start, ByteString end) {
        return PrivateCursor.NONE;
    }

    @Override
    public Iterator<PastWrite> history(ByteString chaincode, ByteString key) {
        return Collections.emptyIterator();
    }

    @Override
    public void close() {
        whenClosed.run();
    }
}
