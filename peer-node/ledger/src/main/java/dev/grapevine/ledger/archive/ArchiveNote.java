package dev.grapevine.ledger.archive;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The ledger's note of the archive that it is bound to. The note is replaced and never deleted, because a repair also finds a row's former values.
 *
 * @param version grows with each change
 * @param first the archive holds all pruned blocks from this one on
 * @param identity the name of the {@link ArchiveIdentity}; empty until the archive has one
 * @param location where the archive was last found; empty if the ledger has no archive
 */
public record ArchiveNote(long version, long first, String identity, String location) {
    private static final ArchiveNote NONE = new ArchiveNote(0, Long.MAX_VALUE, "", "");
    private static final ByteString KEY = ByteString.copyFromUtf8("archive-binding");

    /** Up to format 11, this row had only the first block and the location. */
    private static final ByteString EARLIER_KEY = ByteString.copyFromUtf8("archive");

    public static ArchiveNote read(BlockStore ledger) {
        return newest(key -> ledger.get(Table.NOTES, key).stream().toList());
    }

    /** Returns the newest note, given all values that a key has had. */
    public static ArchiveNote newest(Function<byte[], List<byte[]>> rows) {
        return rows.apply(KEY.toByteArray()).stream()
                .map(ArchiveNote::parse)
                .max(Comparator.comparingLong(ArchiveNote::version))
                .or(() -> rows.apply(EARLIER_KEY.toByteArray()).stream()
                        .map(row -> new ArchiveNote(
                                0,
                                Keys.number(row),
                                "",
                                ByteString.copyFrom(row).substring(Long.BYTES).toStringUtf8()))
                        .max(Comparator.comparingLong(ArchiveNote::first)))
                .orElse(NONE);
    }

    private static ArchiveNote parse(byte[] row) {
        String[] lines = new String(row, StandardCharsets.UTF_8).split("\n", 4);
        return new ArchiveNote(Long.parseLong(lines[0]), Long.parseLong(lines[1]), lines[2], lines[3]);
    }

    public boolean isBound() {
        return !location.isEmpty();
    }

    /** Returns the next version of this note, or this one if nothing changes. */
    public ArchiveNote next(long newFirst, String newIdentity, String newLocation) {
        return equals(new ArchiveNote(version, newFirst, newIdentity, newLocation))
                ? this
                : new ArchiveNote(version + 1, newFirst, newIdentity, newLocation);
    }

    ArchiveNote detached() {
        return next(NONE.first, "", "");
    }

    /** Says that the peer's settings lack this archive. */
    public String unconfigured() {
        return "no archive is configured, and the ledger is bound to " + location;
    }

    public void put(RocksTables open, WriteBatch batch) throws RocksDBException {
        String row = version + "\n" + first + "\n" + identity + "\n" + location;
        batch.put(open.of(Table.NOTES), KEY.toByteArray(), row.getBytes(StandardCharsets.UTF_8));
        batch.delete(open.of(Table.NOTES), EARLIER_KEY.toByteArray());
    }
}
