package dev.grapevine.ledger.backup;

import dev.grapevine.ledger.rocks.HeightMark;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.ReadOnlyDatabase;
import dev.grapevine.ledger.rocks.Table;
import java.io.IOException;
import java.nio.file.Path;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/** Finds the height of a ledger that is not open and may be damaged. Its {@link HeightMark} alone is behind after a power cut. */
public final class ClosedHeight {
    private ClosedHeight() {}

    /**
     * Returns the number of blocks that the ledger has had; 0 if that is unknown.
     *
     * @param directory has the file with the height
     */
    public static long of(Path directory, Path database) throws IOException {
        long noted = new HeightMark(LedgerFile.DATABASE.in(directory)).read().height();
        try (ReadOnlyDatabase stored = new ReadOnlyDatabase(database, Table.BLOCKS);
                RocksIterator blocks = stored.db().newIterator(stored.of(Table.BLOCKS))) {
            blocks.seekToLast();
            return blocks.isValid() ? Math.max(noted, Keys.number(blocks.key()) + 1) : noted;
        } catch (RocksDBException damaged) {
            return noted;
        }
    }
}
