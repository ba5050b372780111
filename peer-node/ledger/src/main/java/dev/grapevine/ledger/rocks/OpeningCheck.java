package dev.grapevine.ledger.rocks;

import dev.grapevine.proto.files.FileLookup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Looks for damage in the MANIFEST and the WAL before RocksDB opens a database. RocksDB would take such damage for the end of the file, and
 * delete the intact tables and records behind it, which a repair needs.
 */
public final class OpeningCheck implements LogFile.Visitor {
    /** A record of the WAL begins with the sequence number of its first write, and the number of its writes. */
    private static final int BATCH_HEADER = Long.BYTES + Integer.BYTES;

    private final long synced;

    /** The sequence numbers that follow the last complete record, and the one that has begun. */
    private long afterComplete;

    private long afterBegun;
    private boolean skipped;
    private boolean lost;

    private OpeningCheck(long synced) {
        this.synced = synced;
    }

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
        OpeningCheck check = new OpeningCheck(noted.sequence());
        for (Path log : UnsyncedLogs.in(database)) {
            boolean endsWell = LogFile.read(log, check);
            check.skipped |= !endsWell;
            if (check.lost) {
                return Optional.of("synced writes are lost: the WAL is damaged in or before " + log.getFileName());
            }
        }
        return Optional.empty();
    }

    /** RocksDB opens a table only when a read needs it, so the channel would seem healthy until then. */
    private static void requireReadableTables(Path database) throws IOException {
        for (Path file : FileLookup.entries(database)) {
            if (file.toString().endsWith(".sst") || file.toString().endsWith(".blob")) {
                FileChannel.open(file).close();
            }
        }
    }

    @Override
    public void visit(LogFile.Fragment fragment) {
        ByteBuffer content = fragment.content();
        skipped |= fragment.followsDamage();
        if (fragment.isFirst() && content.limit() >= BATCH_HEADER) {
            long sequence = content.getLong(0);
            lost |= skipped && sequence != afterComplete && sequence <= synced;
            skipped = false;
            afterBegun = sequence + content.getInt(Long.BYTES);
        }
        if (fragment.isLast() && !skipped) {
            afterComplete = afterBegun;
        }
    }
}
