package dev.grapevine.ledger.rocks;

import dev.grapevine.base.files.FileLookup;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.rocksdb.RocksDBException;

/**
 * The WALs of a database that is not open. After a power cut they hold everything that was synced, and any part of the rest: a page may read as
 * zeros, and a WAL may lack its end although the next one has records. RocksDB would replay the writes behind such a gap, so the WALs are cut
 * there.
 *
 * <p>The cut is at the first gap in the sequence numbers. This costs a commit nothing, but every write must go through the WAL, so a ledger must
 * not ingest table files. RocksDB's {@code track_and_verify_wals} also finds such gaps, but it is experimental, and the WALs of earlier
 * releases lack its records.
 */
final class UnsyncedLogs {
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
        try (ReadOnlyDatabase database = ReadOnlyDatabase.withoutLogs(folder)) {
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
        for (Map.Entry<Path, Long> cut : LogSequence.of(toReplay(folder)).cuts().entrySet()) {
            try (FileChannel log = FileChannel.open(cut.getKey(), StandardOpenOption.WRITE)) {
                log.truncate(cut.getValue());
            }
        }
    }

    /** Returns the first WAL that {@link #cut} would shorten, if the writes before the cut end below a sequence number. */
    static Optional<Path> cutBelow(Path folder, long sequence) throws IOException, RocksDBException {
        LogSequence.Prefix intact = LogSequence.of(toReplay(folder));
        if (intact.cuts().isEmpty() || intact.lastSequence() >= sequence) {
            return Optional.empty();
        }
        try (ReadOnlyDatabase flushed = ReadOnlyDatabase.withoutLogs(folder)) {
            return flushed.db().getLatestSequenceNumber() >= sequence
                    ? Optional.empty()
                    : intact.cuts().keySet().stream().findFirst();
        }
    }
}
