package dev.grapevine.ledger.rocks;

import dev.grapevine.proto.files.FileLookup;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The write-ahead logs of a database that is not open. After a power cut they hold everything that was synced; behind that some pages may
 * read as zeros, and others not. RocksDB skips an empty record and would take the following bytes for the next record, so the logs are cut at
 * the first empty record.
 */
final class UnsyncedLogs {
    /** A log consists of blocks, and these of records: checksum, length, type and content. */
    private static final int BLOCK = LogFile.BLOCK;

    private static final int HEADER = LogFile.HEADER;
    private static final int LENGTH_AT = LogFile.LENGTH_AT;
    private static final int TYPE_AT = LogFile.TYPE_AT;

    private UnsyncedLogs() {}

    /** The logs in a folder, the oldest first; none before there is a database. */
    static List<Path> in(Path folder) throws IOException {
        return FileLookup.entries(folder).stream()
                .filter(file -> file.toString().endsWith(".log"))
                .toList();
    }

    /** Cuts off what cannot have been synced: a sync covers all older logs, too. */
    static void cut(Path folder) throws IOException {
        boolean ended = false;
        for (Path file : in(folder)) {
            try (FileChannel log = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                long end = ended ? 0 : end(log);
                if (end < log.size()) {
                    log.truncate(end);
                    ended = true;
                }
            }
        }
    }

    /** Where the first empty record begins, or the end of the file. */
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
