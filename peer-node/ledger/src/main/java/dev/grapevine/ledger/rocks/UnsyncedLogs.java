package dev.grapevine.ledger.rocks;

import dev.grapevine.proto.files.FileLookup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.rocksdb.RocksDBException;

/**
 * The WALs of a database that is not open. After a power cut they hold everything that was synced, and any part of the rest: a page may read as
 * zeros, and a WAL may lack its end although the next one has records. RocksDB would replay the writes behind such a gap, so the WALs are cut
 * there.
 *
 * <p>The cut is at the first gap in the sequence numbers. This costs a commit nothing, but every write must go through the WAL, so a ledger must
 * not ingest table files. RocksDB's {@code track_and_verify_wals} also finds such gaps, but it is experimental, and changes the format of the
 * WAL.
 */
final class UnsyncedLogs {
    /** A log consists of blocks, and these of records: checksum, length, type and content. */
    private static final int BLOCK = LogFile.BLOCK;

    private static final int HEADER = LogFile.HEADER;
    private static final int LENGTH_AT = LogFile.LENGTH_AT;
    private static final int TYPE_AT = LogFile.TYPE_AT;

    private static final Pattern NAME = Pattern.compile("\\d{1,18}\\.log");

    private UnsyncedLogs() {}

    /** The logs in a folder, the oldest first; none before there is a database. */
    static List<Path> in(Path folder) throws IOException {
        return FileLookup.entries(folder).stream()
                .filter(file -> NAME.matcher(String.valueOf(file.getFileName())).matches())
                .sorted(Comparator.comparingLong(UnsyncedLogs::number))
                .toList();
    }

    /**
     * The WALs that RocksDB would replay, the oldest first. A crash can also leave or bring back any of the obsolete ones, whose writes are in
     * tables. A single WAL is returned in either case, because no write can be missing before it.
     */
    static List<Path> toReplay(Path folder) throws IOException, RocksDBException {
        List<Path> logs = in(folder);
        if (logs.size() < 2 || DatabaseFiles.manifest(folder).isEmpty()) {
            return logs;
        }
        long first;
        try (ReadOnlyDatabase database = new ReadOnlyDatabase(folder)) {
            first = database.db().getLongProperty("rocksdb.min-log-number-to-keep");
        }
        return logs.stream().filter(log -> number(log) >= first).toList();
    }

    private static long number(Path log) {
        return Long.parseLong(String.valueOf(log.getFileName()).replace(".log", ""));
    }

    /**
     * Cuts off everything behind the first gap. None of it was synced, because a sync covers all earlier writes. The cut needs no sync: an
     * interrupted start finds the same gap again, and a complete one makes these WALs obsolete.
     */
    static void cut(Path folder) throws IOException, RocksDBException {
        List<Path> logs = toReplay(folder);
        Optional<LogSequence.Gap> gap = LogSequence.firstGap(logs);
        boolean ended = false;
        for (Path file : logs) {
            try (FileChannel log = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                long end = ended ? 0 : end(log);
                if (gap.isPresent() && gap.get().log().equals(file)) {
                    end = Math.min(end, gap.get().offset());
                }
                if (end < log.size()) {
                    log.truncate(end);
                    ended = true;
                }
            }
        }
    }

    /** Where the first empty record begins, or the end of the file. RocksDB would skip it, and join the fragments around it. */
    private static long end(FileChannel log) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(BLOCK).order(ByteOrder.LITTLE_ENDIAN);
        for (long start = 0; start < log.size(); start += BLOCK) {
            block.clear();
            while (block.hasRemaining() && log.read(block, start + block.position()) > 0) {
                // Reads on.
            }
            int record = 0;
            while (record + HEADER <= block.position()) {
                int length = Short.toUnsignedInt(block.getShort(record + LENGTH_AT));
                if (length == 0 && block.get(record + TYPE_AT) == 0) {
                    return start + record;
                }
                record += HEADER + length;
            }
        }
        return log.size();
    }
}
