package dev.grapevine.ledger.rocks;

import dev.grapevine.base.files.FileLookup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;

/**
 * Finds out whether a database's disk works, by writing a new file beside the database and by reading its tables.
 *
 * <p>A failed sync is never repeated, because Linux would report success without writing the data. The ledger is
 * reopened instead, which writes the data into new files. That happens only after a synced trial write of 1 MiB has
 * succeeded, and every table file can be opened. After a power cut, the next start likewise drops any unsynced writes
 * that follow a lost one, and a block's event waits for its validation codes.
 *
 * <p>If the disk fails again while the ledger is reopened, queries fail too until the disk works.
 */
final class DiskTrial {
    /** So much must fit the disk before the database is opened anew, besides what is in its logs. */
    private static final int MARGIN = 16 << 20;

    private static final int REOPENING_BYTES = 1 << 20;
    private static final int PAGE_BYTES = 4 << 10;

    private DiskTrial() {}

    /** Fails unless the disk stores a page. */
    static void requireWorking(Path database) throws IOException {
        write(database, PAGE_BYTES);
    }

    /** Fails if one of the chosen table and blob files cannot be read. A lost file or a bad sector passes, because it is damage and needs a repair. */
    static void requireReadable(Path database, Predicate<Path> chosen) throws IOException {
        for (Path file : FileLookup.entries(database)) {
            if ((file.toString().endsWith(".sst") || file.toString().endsWith(".blob")) && chosen.test(file)) {
                read(file);
            }
        }
    }

    private static void read(Path file) throws IOException {
        try (FileChannel open = FileChannel.open(file)) {
            open.read(ByteBuffer.allocate(1));
        } catch (NoSuchFileException gone) {
            // A compaction may also have deleted it since the listing.
        } catch (IOException e) {
            if (!BadSector.isIn(file, 0, 1)) {
                throw e;
            }
        }
    }

    /** What is in the logs is written into tables when the database is opened; once it is closed for that, nobody can read. */
    static void requireRoomToReopen(Path database) throws IOException {
        long needed = MARGIN;
        for (Path log : UnsyncedLogs.in(database)) {
            needed += Files.size(log);
        }
        long free = Files.getFileStore(database).getUsableSpace();
        if (free < needed) {
            throw new IOException(
                    "No space left on device: resuming needs " + needed + " bytes, and " + free + " are free");
        }
        write(database, REOPENING_BYTES);
    }

    /** A full thin volume accepts the write and fails only the sync. It may also store zeros without any space. */
    private static void write(Path database, int bytes) throws IOException {
        byte[] content = new byte[bytes];
        ThreadLocalRandom.current().nextBytes(content);
        Path trial = LedgerFile.TRIAL.beside(database);
        try (FileChannel file = FileChannel.open(trial, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            Channels.newOutputStream(file).write(content);
            file.force(true);
        } finally {
            Files.deleteIfExists(trial);
        }
    }
}
