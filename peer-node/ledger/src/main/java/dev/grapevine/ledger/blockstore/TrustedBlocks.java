package dev.grapevine.ledger.blockstore;

import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The blocks whose validation codes were taken from a replaced Go peer instead of being computed.
 *
 * @param count less than the length of the range if this peer has validated some blocks in between
 */
public record TrustedBlocks(long count, long first, long last) {
    static Optional<TrustedBlocks> read(RocksTables open) throws RocksDBException {
        return Optional.ofNullable(open.db().get(open.of(Table.NOTES), ChainKeys.TRUSTED))
                .map(ByteBuffer::wrap)
                .map(row -> new TrustedBlocks(row.getLong(), row.getLong(), row.getLong()));
    }

    /** Counts a block, in the batch that commits it. */
    public static void add(RocksTables open, WriteBatch batch, long block) throws RocksDBException {
        TrustedBlocks before = read(open).orElse(new TrustedBlocks(0, block, block));
        ByteBuffer row = ByteBuffer.allocate(3 * Long.BYTES)
                .putLong(before.count() + 1)
                .putLong(before.first())
                .putLong(block);
        batch.put(open.of(Table.NOTES), ChainKeys.TRUSTED, row.array());
    }

    /** Forgets the count, in the batch that drops the state. */
    public static void clear(RocksTables open, WriteBatch batch) throws RocksDBException {
        batch.delete(open.of(Table.NOTES), ChainKeys.TRUSTED);
    }
}
