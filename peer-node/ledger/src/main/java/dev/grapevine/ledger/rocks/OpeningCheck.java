package dev.grapevine.ledger.rocks;

import dev.grapevine.base.files.FileLookup;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;
import org.rocksdb.RocksDBException;

/**
 * Looks for damage in the MANIFEST and the WAL before RocksDB opens a database. RocksDB would take such damage for the end of the file, and
 * delete the intact tables and records behind it, which a repair needs.
 */
public final class OpeningCheck {
    private OpeningCheck() {}

    /** Describes the damage; empty if RocksDB may open the database. */
    public static Optional<String> damage(Path database, HeightMark.Durable noted) throws IOException {
        requireReadableTables(database);
        Optional<Path> manifest = DatabaseFiles.manifest(database);
        if (manifest.isPresent()) {
            long written = DatabaseFiles.number(manifest.get()) == noted.manifest() ? noted.manifestBytes() : 0;
            Optional<String> damage = DatabaseFiles.damage(manifest.get(), written);
            if (damage.isPresent()) {
                return damage;
            }
        }
        try {
            return UnsyncedLogs.cutBelow(database, noted.sequence())
                    .map(log -> "synced writes are lost: the WAL is damaged in or before " + log.getFileName());
        } catch (RocksDBException e) {
            if (LedgerFaults.isDamage(e)) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
            throw new IOException(e.getMessage(), e);
        }
    }

    /** RocksDB opens a table only when a read needs it, so the channel would seem healthy until then. */
    private static void requireReadableTables(Path database) throws IOException {
        for (Path file : FileLookup.entries(database)) {
            if (file.toString().endsWith(".sst") || file.toString().endsWith(".blob")) {
                FileChannel.open(file).close();
            }
        }
    }
}
