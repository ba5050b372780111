package dev.grapevine.ledger.statedb;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksIterator;

/** The changes to one public key in a snapshot, the newest first. They are read in chunks. */
final class KeyHistory implements Iterator<KeyModification> {
    private final BlockStore chain;
    private final StateSnapshot snapshot;
    private final Space space;
    private final ByteString key;
    private Iterator<KeyModification> chunk = Collections.emptyIterator();

    /** The row at which the next chunk begins; null after the oldest change. */
    private byte @Nullable [] rest;

    KeyHistory(BlockStore chain, StateSnapshot snapshot, Space space, ByteString key) {
        this.chain = chain;
        this.snapshot = snapshot;
        this.space = space;
        this.key = key;
        this.rest = StateKeys.history(space, key, new Height(-1, -1));
    }

    /**
     * Reads the next changes.
     *
     * @param maxBytes no change is added once the values have this size
     */
    List<KeyModification> take(int limit, long maxBytes) {
        byte[] from = rest;
        if (from == null) {
            return List.of();
        }
        return snapshot.read((open, options) -> {
            List<KeyModification> changes = new ArrayList<>();
            try (RocksIterator rows = open.db().newIterator(open.of(Table.HISTORY), options)) {
                long bytes = 0;
                for (rows.seekForPrev(from);
                        isAt(rows, from) && changes.size() < limit && bytes < maxBytes;
                        rows.prev()) {
                    KeyModification change = chain.modification(space, key, StateKeys.place(rows.key()));
                    bytes += change.value().size();
                    changes.add(change);
                }
                rows.status();
                rest = isAt(rows, from) ? rows.key() : null;
            }
            return changes;
        });
    }

    private static boolean isAt(RocksIterator rows, byte[] ofKey) {
        return rows.isValid() && StateKeys.areOfOneKey(rows.key(), ofKey);
    }

    @Override
    public boolean hasNext() {
        if (!chunk.hasNext()) {
            chunk = take(StateSnapshot.CHUNK, StateSnapshot.CHUNK_BYTES).iterator();
        }
        return chunk.hasNext();
    }

    @Override
    public KeyModification next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return chunk.next();
    }
}
