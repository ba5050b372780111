package dev.grapevine.ledger.index;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.SizedRows;
import dev.grapevine.ledger.simulator.ReadTurns;
import dev.grapevine.ledger.state.EntryCursor;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.statedb.StateSnapshot;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;

/** The documents that a range of rows leads to, in a snapshot. Rows are read in chunks, so that no iterator stays open between two requests. */
final class RowCursor extends EntryCursor {
    private static final int CHUNK = 101;
    private static final int CHUNK_BYTES = ReadTurns.SMALL_VALUE;

    /** Finds the document of a row. */
    interface Lookup {
        /** Returns null if a query does not see the row. */
        @Nullable
        KeyedEntry find(RocksTables open, ReadOptions moment, SizedRows reader, ByteString position, byte[] row)
                throws RocksDBException;
    }

    private final StateSnapshot snapshot;
    private final Lookup lookup;
    private final NavigableMap<ByteString, KeyedEntry> late;
    private final Deque<KeyedEntry> chunk = new ArrayDeque<>();
    private @Nullable RowRange rest;
    private final SizedRows reader = new SizedRows(this::admit);
    private long chunkBytes;
    /** The position of the last row that has been read into this chunk. */
    private @Nullable ByteString reached;

    /** Ends a chunk before a large value, which is read only in the turn that uses it. */
    private static final class LargeValueException extends RuntimeException {
        private static final long serialVersionUID = 1;

        LargeValueException() {
            super(null, null, false, false);
        }
    }

    /** @param late private values that have arrived since the snapshot, by the positions that their rows would have */
    RowCursor(StateSnapshot snapshot, RowRange range, Lookup lookup, Map<ByteString, KeyedEntry> late) {
        this.snapshot = snapshot;
        this.rest = range;
        this.lookup = lookup;
        this.late = new TreeMap<>(range.span().descending() ? KeyOrder.BYTES.reversed() : KeyOrder.BYTES);
        this.late.putAll(late);
        this.late.keySet().removeIf(position -> !range.span().contains(position));
    }

    @Override
    protected @Nullable KeyedEntry fetch() {
        while (chunk.isEmpty() && rest != null) {
            readChunk(rest);
        }
        return chunk.poll();
    }

    private void admit(int size) {
        if (size > ReadTurns.SMALL_VALUE && !chunk.isEmpty()) {
            throw new LargeValueException();
        }
        snapshot.turns().admit(size);
    }

    /** Only a read into an empty chunk has to wait for memory, so it can be repeated. */
    private void readChunk(RowRange range) {
        chunkBytes = 0;
        reached = null;
        try {
            rest = snapshot.read((open, moment) ->
                            range.read(open, moment, reader, (position, row) -> add(open, moment, position, row)))
                    .map(range::after)
                    .orElse(null);
        } catch (LargeValueException e) {
            rest = reached == null ? range : range.after(reached);
        }
        if (rest == null) {
            addAll(late);
        }
    }

    /** Returns whether the chunk has room for more. */
    private boolean add(RocksTables open, ReadOptions moment, ByteString position, byte[] row) throws RocksDBException {
        boolean arrivedAgain = late.containsKey(position);
        if (!late.isEmpty()) {
            addAll(late.headMap(position, true));
        }
        KeyedEntry document = arrivedAgain ? null : lookup.find(open, moment, reader, position, row);
        if (document != null) {
            chunk.add(document);
            chunkBytes += document.size();
        }
        reached = position;
        return chunk.size() < CHUNK && chunkBytes < CHUNK_BYTES;
    }

    private void addAll(Map<ByteString, KeyedEntry> arrived) {
        chunk.addAll(arrived.values());
        arrived.clear();
    }

    /** A selector can pass over many documents for one result, so the chunk is not covered by what the results are charged. */
    @Override
    public long heldBytes() {
        return Stream.concat(chunk.stream(), late.values().stream())
                .mapToLong(KeyedEntry::size)
                .sum();
    }

    @Override
    public void close() {
        super.close();
        chunk.clear();
        late.clear();
        rest = null;
    }
}
