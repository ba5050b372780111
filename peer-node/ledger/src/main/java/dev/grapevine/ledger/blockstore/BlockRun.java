package dev.grapevine.ledger.blockstore;

import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/** The rows of consecutive blocks, read with one iterator. Finding a small block by itself costs more than reading it. */
record BlockRun(long first, List<byte[]> rows) {
    /** A run ends with the first row of this size, and none begins after such a row. */
    static final int SMALL = 16 << 10;

    static final int MAX_BLOCKS = 32;

    /**
     * Reads the rows from {@code first} on that are below {@code end}. The run stops before a row that is missing, large or unreadable, which the
     * caller then reads by itself, with its checks. So the run may be empty.
     */
    static BlockRun read(RocksTables open, long first, long end) {
        List<byte[]> found = new ArrayList<>();
        try (Slice bound = new Slice(Keys.number(Math.min(end, first + MAX_BLOCKS)));
                ReadOptions options = new ReadOptions();
                RocksIterator rows =
                        open.db().newIterator(open.of(Table.BLOCKS), options.setIterateUpperBound(bound))) {
            byte[] probe = new byte[1];
            for (rows.seek(Keys.number(first)); rows.isValid(); rows.next()) {
                int size = rows.value(probe);
                if (size >= LargeArrays.LARGE || Keys.number(rows.key()) != first + found.size()) {
                    break;
                }
                found.add(rows.value());
                if (size >= SMALL) {
                    break;
                }
            }
        }
        return new BlockRun(first, found);
    }

    Optional<byte[]> row(long number) {
        return number >= first && number - first < rows.size()
                ? Optional.of(rows.get((int) (number - first)))
                : Optional.empty();
    }
}
