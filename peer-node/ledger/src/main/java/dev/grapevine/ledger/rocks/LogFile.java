package dev.grapevine.ledger.rocks;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * Reads a WAL or a MANIFEST without RocksDB, which stops at damage or skips it silently. Both consist of blocks of 32 KiB, and a record is
 * split into one fragment for each block that it touches.
 */
public final class LogFile {
    static final int BLOCK = 32 << 10;

    /** A fragment begins with its checksum, its length and its type. */
    static final int HEADER = 7;

    static final int LENGTH_AT = 4;
    static final int TYPE_AT = 6;

    private static final int FULL = 1;
    private static final int FIRST = 2;
    private static final int LAST = 4;

    private LogFile() {}

    /**
     * A part of a record whose checksum is right.
     *
     * @param content little-endian, and valid only until the next fragment
     * @param followsDamage whether bytes were skipped directly before it
     * @param end the offset behind it in the file
     */
    public record Fragment(ByteBuffer content, boolean isFirst, boolean isLast, boolean followsDamage, long end) {}

    /** Receives the fragments in their order. */
    public interface Visitor {
        void visit(Fragment fragment) throws IOException;
    }

    /** Reads all intact fragments of a file, and returns whether it ends with one. */
    public static boolean read(Path file, Visitor visitor) throws IOException {
        boolean skipped = false;
        try (FileWindow log = new FileWindow(file)) {
            for (long start = 0; start < log.size(); start += BLOCK) {
                int size = (int) Math.min(BLOCK, log.size() - start);
                ByteBuffer block = log.slice(start, size);
                // The end of a block is padding if no header fits there.
                for (int at = 0; at < size && at + HEADER <= BLOCK; ) {
                    int length = intactLength(block, at);
                    if (length >= 0) {
                        int type = block.get(at + TYPE_AT);
                        ByteBuffer content = block.slice(at + HEADER, length).order(ByteOrder.LITTLE_ENDIAN);
                        visitor.visit(new Fragment(
                                content,
                                type <= FIRST,
                                type == FULL || type == LAST,
                                skipped,
                                start + at + HEADER + length));
                    }
                    skipped = length < 0;
                    at += skipped ? 1 : HEADER + length;
                }
            }
        }
        return !skipped;
    }

    /** The length of the content of the fragment at an offset; -1 if no intact fragment begins there. */
    private static int intactLength(ByteBuffer block, int at) {
        if (at + HEADER > block.limit()) {
            return -1;
        }
        int length = Short.toUnsignedInt(block.getShort(at + LENGTH_AT));
        int type = block.get(at + TYPE_AT);
        return type >= FULL
                        && type <= LAST
                        && at + HEADER + length <= block.limit()
                        && block.getInt(at) == checksum(block.slice(at + TYPE_AT, 1 + length))
                ? length
                : -1;
    }

    /** RocksDB stores a CRC-32C rotated and with a constant added. */
    static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return masked(crc);
    }

    static int masked(CRC32C crc) {
        return Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8;
    }
}
