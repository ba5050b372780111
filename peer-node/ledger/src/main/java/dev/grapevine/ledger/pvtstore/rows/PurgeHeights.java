package dev.grapevine.ledger.pvtstore.rows;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.rocks.ChannelDatabase;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.LongAccumulator;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;

/**
 * The row that records a ledger's last purge, and how far the erasure has come. The ledgers of earlier releases lack it.
 *
 * @param purged the last block that has purged a key, plus one; 0 if there is none
 * @param erased all data that blocks below this height have purged is erased
 */
public record PurgeHeights(long purged, long erased) {
    private static final ByteString ROW = ByteString.copyFromUtf8("purge-heights");
    /** The number of blocks whose purges the row covers. An earlier release that runs in between commits blocks without raising it. */
    private static final ByteString COUNTED = ByteString.copyFromUtf8("purges-counted");

    private static final int ROWS_AT_ONCE = 10_000;

    public static Optional<PurgeHeights> read(RocksDB database) throws RocksDBException {
        return Optional.ofNullable(database.get(ROW.toByteArray()))
                .map(ByteBuffer::wrap)
                .map(row -> new PurgeHeights(row.getLong(), row.getLong()));
    }

    /** Returns the heights after a block's purges. After a rollback, that block may be below the erased height. */
    public static PurgeHeights afterPurge(RocksDB database, long block) throws RocksDBException {
        return new PurgeHeights(
                block + 1, Math.min(read(database).map(PurgeHeights::erased).orElse(0L), block));
    }

    /** Deletes the row if blocks below this height have been committed without it, so that the last purge is searched again. */
    public static void forgetIfOutdated(RocksTables open, WriteBatch batch, long height) throws RocksDBException {
        byte[] counted = open.db().get(COUNTED.toByteArray());
        if ((counted == null ? 0 : Keys.number(counted)) < height) {
            batch.delete(open.of(Table.NOTES), ROW.toByteArray());
            batch.put(open.of(Table.NOTES), COUNTED.toByteArray(), Keys.number(height));
        }
    }

    /** Notes in a block's batch that the row will cover the block. */
    public static void count(RocksTables open, WriteBatch batch, long block) throws RocksDBException {
        forgetIfOutdated(open, batch, block);
        batch.put(open.of(Table.NOTES), COUNTED.toByteArray(), Keys.number(block + 1));
    }

    public void put(RocksTables open, WriteBatch batch) throws RocksDBException {
        batch.put(
                open.of(Table.NOTES),
                ROW.toByteArray(),
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(purged)
                        .putLong(erased)
                        .array());
    }

    public boolean isErased() {
        return erased == purged;
    }

    /** Finds the last purge by its mark among the private keys. It releases the database now and then, so that the ledger can be closed. */
    public static PurgeHeights search(ChannelDatabase database) {
        LongAccumulator purged = new LongAccumulator(Math::max, 0);
        Optional<byte[]> next = Optional.of(new byte[0]);
        while (next.isPresent()) {
            byte[] from = next.get();
            next = database.use(open -> searchFrom(open, from, purged));
        }
        return new PurgeHeights(purged.get(), 0);
    }

    private static Optional<byte[]> searchFrom(RocksTables open, byte[] from, LongAccumulator purged)
            throws RocksDBException {
        try (ReadOptions uncached = new ReadOptions().setFillCache(false);
                RocksIterator rows = open.db().newIterator(open.of(Table.PRIVATE_KEYS), uncached)) {
            rows.seek(from);
            for (int count = 0; rows.isValid() && count < ROWS_AT_ONCE; rows.next(), count++) {
                if (Arrays.equals(rows.value(), PrivateRows.purged())) {
                    purged.accumulate(PrivateRows.placeOfMention(rows.key()).block() + 1);
                }
            }
            rows.status();
            return rows.isValid() ? Optional.of(rows.key()) : Optional.empty();
        }
    }
}
