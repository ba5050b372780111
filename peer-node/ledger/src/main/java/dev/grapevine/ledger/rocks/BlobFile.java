package dev.grapevine.ledger.rocks;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/** Reads a blob file without RocksDB, so without the tables that point into it. Its records are blocks, each behind its number. */
public final class BlobFile {
    private static final int MAGIC = 0x248f37;
    private static final int FILE_HEADER = 30;
    private static final int FILE_FOOTER = 32;

    /** A record begins with the lengths of key and value, an expiry, a checksum of these, and a checksum of key and value. */
    private static final int HEADER = 32;

    private static final int HEADER_CHECKSUM_AT = 24;
    private static final int CHECKSUM_AT = 28;

    private BlobFile() {}

    /**
     * A block whose checksums are right.
     *
     * @param offset the start of the block in the file
     * @param searched whether the record was found by searching, since an earlier header is damaged
     */
    public record Blob(long number, long offset, int length, boolean searched) {}

    /** Receives the blocks in their order. */
    public interface Visitor {
        void visit(Blob blob) throws IOException;
    }

    /** Finds all intact records, and returns whether the whole file is intact. */
    public static boolean read(Path path, Visitor visitor) throws IOException {
        try (FileWindow file = new FileWindow(path)) {
            long footer = Math.max(0, file.size() - FILE_FOOTER);
            boolean intact = hasMagic(file, footer) && hasMagic(file, 0);
            boolean searched = false;
            long at = FILE_HEADER;
            while (at + HEADER + Long.BYTES <= file.size()) {
                ByteBuffer header = file.slice(at, HEADER + Long.BYTES);
                long length = header.getLong(Long.BYTES);
                if (header.getLong(0) != Long.BYTES
                        || length != (length & Integer.MAX_VALUE)
                        || header.getInt(HEADER_CHECKSUM_AT) != LogFile.checksum(header.slice(0, HEADER_CHECKSUM_AT))) {
                    searched = true;
                    at++;
                    continue;
                }
                Blob blob = new Blob(
                        Long.reverseBytes(header.getLong(HEADER)), at + HEADER + Long.BYTES, (int) length, searched);
                int stored = header.getInt(CHECKSUM_AT);
                long end = blob.offset() + length;
                if (end <= file.size() && stored == checksum(file, at + HEADER, end)) {
                    visitor.visit(blob);
                } else {
                    intact = false;
                }
                at = end;
            }
            return intact && !searched && at == footer;
        }
    }

    private static boolean hasMagic(FileWindow file, long offset) throws IOException {
        return file.slice(offset, Integer.BYTES).getInt(0) == MAGIC;
    }

    private static int checksum(FileWindow file, long from, long end) throws IOException {
        CRC32C crc = new CRC32C();
        for (long at = from; at < end; at += FileWindow.SIZE) {
            crc.update(file.slice(at, (int) Math.min(FileWindow.SIZE, end - at)));
        }
        return LogFile.masked(crc);
    }
}
