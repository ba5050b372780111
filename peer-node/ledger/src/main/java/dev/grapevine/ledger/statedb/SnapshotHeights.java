package dev.grapevine.ledger.statedb;

import dev.grapevine.ledger.rocks.RocksTables;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The height of the state in a database's last snapshot, which the next snapshot has too unless something is written. Safe from any thread. */
final class SnapshotHeights {
    /** @param sequence RocksDB's count of the writes to these tables */
    private record Seen(RocksTables tables, long sequence, long height) {}

    private volatile @Nullable Seen last;

    /** @param reader reads the height from the snapshot */
    long of(RocksTables tables, long sequence, LongSupplier reader) {
        Seen seen = last;
        if (seen == null || seen.tables() != tables || seen.sequence() != sequence) {
            seen = new Seen(tables, sequence, reader.getAsLong());
            last = seen;
        }
        return seen.height();
    }
}
