package dev.grapevine.chaincode;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.simulator.DocumentState;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.state.EntryCursor;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.PrivateValues;
import java.util.Collections;
import java.util.Iterator;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A state in memory, without history.
 *
 * @param whenClosed tells a test that the snapshot is released
 */
record MemoryMoment(
        Function<Space, NavigableMap<ByteString, StateEntry>> spaces,
        PrivateValues privateValues,
        Optional<DocumentState> documents,
        Object revision,
        Runnable whenClosed)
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
        return EntryCursor.of(spaces.apply(Space.ofPublic(namespace)).tailMap(start).entrySet().stream()
                .takeWhile(row -> end.isEmpty() || KeyOrder.BYTES.compare(row.getKey(), end) < 0)
                .map(row -> new KeyedEntry(row.getKey(), row.getValue()))
                .iterator());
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
    public @Nullable StateEntry privateValue(Space collection, ByteString key) {
        return privateValues.get(collection, key);
    }

    @Override
    public KeyCursor scanPrivate(Space collection, ByteString start, ByteString end) {
        return privateValues.scan(collection, start, end);
    }

    @Override
    public Iterator<KeyModification> history(ByteString chaincode, ByteString key) {
        return Collections.emptyIterator();
    }

    @Override
    public void close() {
        whenClosed.run();
    }
}
