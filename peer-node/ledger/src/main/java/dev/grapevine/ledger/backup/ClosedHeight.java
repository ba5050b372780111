package dev.grapevine.ledger.backup;

import dev.grapevine.ledger.rocks.HeightMark;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.ledger.rocks.ReadOnlyDatabase;
import dev.grapevine.ledger.rocks.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * The number of blocks that a ledger has had, which is not open and may be damaged.
 *
 * @param isCertain false if the database is unreadable. Its {@link HeightMark} alone is behind after a power cut
 */
public record ClosedHeight(long atLeast, boolean isCertain) {
    /**
     * Reads the height.
     *
     * @param directory has the file with the height
     */
    public static ClosedHeight of(Path directory, Path database) throws IOException {
        long noted = new HeightMark(LedgerFile.DATABASE.in(directory)).read().height();
        try (ReadOnlyDatabase stored = new ReadOnlyDatabase(database, Table.BLOCKS);
                RocksIterator blocks = stored.db().newIterator(stored.of(Table.BLOCKS))) {
            blocks.seekToLast();
            return blocks.isValid()
                    ? new ClosedHeight(Math.max(noted, Keys.number(blocks.key()) + 1), true)
                    : new ClosedHeight(noted, false);
        } catch (RocksDBException damaged) {
            return new ClosedHeight(noted, false);
        }
    }

    /** Returns one past the last block that has validation codes; empty if the database is unreadable. */
    static OptionalLong judged(Path database) {
        try (ReadOnlyDatabase stored = new ReadOnlyDatabase(database, Table.VERDICTS);
                RocksIterator verdicts = stored.db().newIterator(stored.of(Table.VERDICTS))) {
            verdicts.seekToLast();
            verdicts.status();
            return OptionalLong.of(verdicts.isValid() ? Keys.number(verdicts.key()) + 1 : 0);
        } catch (RocksDBException damaged) {
            return OptionalLong.empty();
        }
    }
}
