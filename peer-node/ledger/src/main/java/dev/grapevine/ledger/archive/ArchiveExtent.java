package dev.grapevine.ledger.archive;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The ledger's note that an archive has all its pruned blocks from one on. A pruning into no archive or another one deletes the note.
 *
 * @param location the archive in which the blocks were found or written
 */
public record ArchiveExtent(long first, String location) {
    private static final ByteString KEY = ByteString.copyFromUtf8("archive");

    static Optional<ArchiveExtent> read(BlockStore ledger) {
        return ledger.get(Table.NOTES, KEY.toByteArray())
                .map(row -> new ArchiveExtent(
                        Keys.number(row),
                        new String(row, Long.BYTES, row.length - Long.BYTES, StandardCharsets.UTF_8)));
    }

    public void put(RocksTables open, WriteBatch batch) throws RocksDBException {
        batch.put(
                open.of(Table.NOTES),
                KEY.toByteArray(),
                Bytes.concat(Keys.number(first), location.getBytes(StandardCharsets.UTF_8)));
    }

    public static void delete(RocksTables open, WriteBatch batch) throws RocksDBException {
        batch.delete(open.of(Table.NOTES), KEY.toByteArray());
    }
}
