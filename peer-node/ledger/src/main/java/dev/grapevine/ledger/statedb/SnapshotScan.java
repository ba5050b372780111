package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.simulator.ReadTurns;
import dev.grapevine.ledger.state.EntryCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Consecutive public keys in a snapshot. They are read in chunks, so that no iterator stays open while a chaincode thinks. */
final class SnapshotScan extends EntryCursor {
    private static final ByteString LEAST_SUFFIX = ByteString.fromHex("00");

    private final BlockStore chain;
    private final StateSnapshot snapshot;
    private final ByteString namespace;
    private final ByteString end;
    private final Deque<KeyedEntry> chunk = new ArrayDeque<>();
    private @Nullable ByteString rest;

    SnapshotScan(BlockStore chain, StateSnapshot snapshot, ByteString namespace, ByteString start, ByteString end) {
        this.chain = chain;
        this.snapshot = snapshot;
        this.namespace = namespace;
        this.rest = start;
        this.end = end;
    }

    @Override
    protected @Nullable KeyedEntry fetch() {
        ByteString from = rest;
        if (chunk.isEmpty() && from != null) {
            rest = snapshot.read((open, options) -> {
                        try (StateCursor rows = new StateCursor(chain.hold(), options, namespace, from, end)) {
                            return readChunk(rows);
                        }
                    })
                    .orElse(null);
        }
        return chunk.poll();
    }

    /** Returns where the next chunk begins. A large value is never read ahead, and a full chunk does not load the row behind it. */
    private Optional<ByteString> readChunk(StateCursor rows) {
        for (long bytes = 0; rows.next(); ) {
            ByteString key = rows.key();
            int size = rows.rowSize();
            if (size > ReadTurns.SMALL_VALUE && !chunk.isEmpty()) {
                return Optional.of(key);
            }
            snapshot.turns().admit(size);
            chunk.add(new KeyedEntry(key, rows.entry()));
            bytes += chunk.getLast().size();
            if (chunk.size() == StateSnapshot.CHUNK || bytes >= StateSnapshot.CHUNK_BYTES) {
                return Optional.of(key.concat(LEAST_SUFFIX));
            }
        }
        return Optional.empty();
    }

    @Override
    public long heldBytes() {
        return chunk.stream().mapToLong(KeyedEntry::size).sum();
    }

    @Override
    public void close() {
        super.close();
        chunk.clear();
        rest = null;
    }
}
