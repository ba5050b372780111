package dev.grapevine.ledger.index;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/** Finds the state's entries for ascending key hashes of a collection. The next row is usually the wanted one, which saves a lookup. */
final class HashWalk implements AutoCloseable {
    private final ByteString collection;
    private final Slice end;
    private final ReadOptions options;
    private final RocksIterator rows;
    private boolean isStarted;

    HashWalk(RocksTables open, ReadOptions given, Space space) {
        this.collection = space.qualifiedName();
        this.end = new Slice(StateKeys.end(collection));
        this.options = new ReadOptions(given);
        this.rows = open.db().newIterator(open.of(Table.STATE), options.setIterateUpperBound(end));
    }

    /** Returns null if the state lacks this hash, which must be greater than the previous one. */
    @Nullable
    StateEntry at(ByteString keyHash) throws RocksDBException {
        byte[] wanted = StateKeys.entry(collection, keyHash);
        int order = isStarted ? compareWith(wanted) : -1;
        isStarted = true;
        if (order < 0) {
            rows.seek(wanted);
            order = compareWith(wanted);
        }
        if (order > 0) {
            return null;
        }
        StateEntry entry = StateKeys.entry(rows.value());
        rows.next();
        return entry;
    }

    /** The end comes behind every key. */
    private int compareWith(byte[] key) throws RocksDBException {
        if (rows.isValid()) {
            return Arrays.compareUnsigned(rows.key(), key);
        }
        rows.status();
        return 1;
    }

    @Override
    public void close() {
        rows.close();
        options.close();
        end.close();
    }
}
