package dev.grapevine.ledger.repair;

import com.google.common.primitives.Bytes;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.backup.ClosedHeight;
import dev.grapevine.ledger.privatedata.OldCopy;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.pvtstore.rows.PurgeHeights;
import dev.grapevine.ledger.rocks.BlobFile;
import dev.grapevine.ledger.rocks.FileWindow;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.ReadOnlyDatabase;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.state.Space;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.common.Block;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;

/**
 * A database that a restore or a repair has set aside. It may be damaged, so its files are read one by one, as in a {@link Salvage}.
 *
 * @param directory has the file with the height
 */
record ReplacedDatabase(Path directory, Path database) implements OldCopy {
    @Override
    public Optional<Blocks> blocks() throws IOException {
        Optional<Blocks> stored = storedBlocks();
        long height = ClosedHeight.of(directory, database).atLeast();
        return stored.filter(blocks -> blocks.last() + 1 >= height).isPresent() ? stored : salvagedBlocks();
    }

    private Optional<Blocks> storedBlocks() {
        try (ReadOnlyDatabase stored = new ReadOnlyDatabase(database, Table.BLOCKS, Table.VERDICTS);
                RocksIterator blocks = stored.db().newIterator(stored.of(Table.BLOCKS));
                RocksIterator verdicts = stored.db().newIterator(stored.of(Table.VERDICTS))) {
            Extent extent = new Extent();
            for (RocksIterator rows : List.of(blocks, verdicts)) {
                rows.seekToFirst();
                rows.status();
                extent.first = Math.min(extent.first, rows.isValid() ? Keys.number(rows.key()) : Long.MAX_VALUE);
            }
            blocks.seekToLast();
            if (blocks.isValid()) {
                extent.addBlock(blocks.value());
            }
            return extent.blocks();
        } catch (RocksDBException damaged) {
            return Optional.empty();
        }
    }

    private Optional<Blocks> salvagedBlocks() throws IOException {
        Extent extent = new Extent();
        readRows(Set.of(Table.HASHES), (table, key, value, searched) -> {
            if (table == Table.HASHES && !searched) {
                extent.add(Keys.number(value), ByteString.copyFrom(key));
            } else if (table == Table.BLOCKS) {
                extent.addBlock(value);
            }
        });
        // The index may have lost blocks that are intact.
        for (Path path : files(".blob")) {
            try (FileWindow file = new FileWindow(path)) {
                BlobFile.read(path, blob -> {
                    if (blob.number() < extent.first || blob.number() > extent.last) {
                        extent.addBlock(file.read(blob.offset(), blob.length()));
                    }
                });
            }
        }
        return extent.blocks();
    }

    /** Gathers the first block and the hashes of the last. */
    private static final class Extent {
        private final Set<ByteString> hashes = new HashSet<>();
        private long first = Long.MAX_VALUE;
        private long last = -1;

        void addBlock(byte[] row) {
            Salvage.parse(UnsafeByteOperations.unsafeWrap(row))
                    .filter(block -> block.getHeader().getDataHash().equals(BlockHash.ofData(block)))
                    .map(Block::getHeader)
                    .filter(header -> header.getNumber() >= 0)
                    .ifPresent(header -> add(header.getNumber(), BlockHash.ofHeader(header)));
        }

        void add(long number, ByteString hash) {
            first = Math.min(first, number);
            if (number > last) {
                last = number;
                hashes.clear();
            }
            if (number == last) {
                hashes.add(hash);
            }
        }

        Optional<Blocks> blocks() {
            return hashes.isEmpty() ? Optional.empty() : Optional.of(new Blocks(first, last, hashes));
        }
    }

    @Override
    public void read(Reader reader) throws IOException {
        // The note of a push has the endorser's height, and precedes the write set.
        Map<ByteString, Long> heights = new HashMap<>();
        readRows(Salvage.PRIVATE, (table, key, value, searched) -> {
            if (searched) {
                reader.unreadable();
            }
            if (table == Table.PRIVATE_SETS && PrivateRows.isSet(key)) {
                reader.committed(PrivateRows.set(key), UnsafeByteOperations.unsafeWrap(value));
            } else if (table == Table.PRIVATE_KEYS && PrivateRows.isValue(value) && Bytes.contains(key, (byte) 0)) {
                reader.value(
                        Space.ofQualifiedName(StateKeys.space(key)),
                        PrivateRows.keyOf(value),
                        PrivateRows.valueOf(value));
            } else if (table == Table.TRANSIENT && PrivateRows.isNote(key)) {
                readPush(key, value, heights, reader);
            }
        });
    }

    private static void readPush(byte[] key, byte[] value, Map<ByteString, Long> heights, Reader reader) {
        ByteString row = ByteString.copyFrom(PrivateRows.pushed(key));
        ByteString set = UnsafeByteOperations.unsafeWrap(value);
        if (key[0] == PrivateRows.notes()[0] && value.length >= Long.BYTES) {
            heights.put(row, Keys.number(value));
        } else if (row.endsWith(Sha256.of(set))) {
            Long height = heights.remove(row);
            reader.uncommitted(new PrivateWriteSet(
                    PrivateRows.transactionOfNote(key),
                    PrivateRows.collectionOfNote(key),
                    set,
                    height == null ? 0 : height,
                    Optional.empty()));
        }
    }

    /** The WAL comes last, because only the tables tell what its IDs mean. It also gives rows of other tables than the wanted ones. */
    private void readRows(Set<Table> wanted, RowSink sink) throws IOException {
        TableSalvage tables = new TableSalvage(wanted, sink);
        for (Path file : files(".sst")) {
            tables.read(file);
        }
        for (Path file : files(".log")) {
            LogSalvage.read(file, tables::ofId, sink);
        }
    }

    private List<Path> files(String ending) throws IOException {
        return !FileLookup.isDirectory(database)
                ? List.of()
                : FileLookup.files(database).stream()
                        .filter(file -> file.toString().endsWith(ending))
                        .sorted(Comparator.naturalOrder())
                        .toList();
    }

    /** Indexes and overwritten rows are not searched, so only the database's own erasure shows that they have no purged data. */
    @Override
    public boolean mayHidePurges(long height) {
        try (ReadOnlyDatabase stored = new ReadOnlyDatabase(database)) {
            return PurgeHeights.read(stored.db())
                    .filter(own -> own.isErased() && own.erased() == height)
                    .isEmpty();
        } catch (RocksDBException damaged) {
            return true;
        }
    }

    @Override
    public boolean isWayBack() {
        return false;
    }

    @Override
    public String toString() {
        return database.toString();
    }
}
