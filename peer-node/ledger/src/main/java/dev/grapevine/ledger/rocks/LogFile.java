package dev.grapevine.ledger.rocks;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * The log format of LevelDB and RocksDB, which both use for the WAL and the MANIFEST. A log consists of blocks of 32 KiB, and a record is
 * split into one fragment for each block that it touches. RocksDB's own reader stops at damage or skips it silently.
 */
public final class LogFile {
    public static final int BLOCK = 32 << 10;

    /** A fragment begins with its checksum, its length and its type. */
    static final int HEADER = 7;

    static final int LENGTH_AT = 4;
    static final int TYPE_AT = 6;

    private static final int FULL = 1;
    private static final int FIRST = 2;
    private static final int MIDDLE = 3;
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

    /** Receives whole records in their order. */
    public interface RecordReader {
        void read(ByteString record) throws IOException;
    }

    /** Reads the records before the first torn fragment. Unlike {@link #read}, it fails if the disk cannot return a page. */
    public static void readRecords(Path file, RecordReader reader) throws IOException {
        ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(file));
        ByteString record = ByteString.EMPTY;
        for (int start = 0; start < log.limit(); start += BLOCK) {
            ByteBuffer block =
                    log.slice(start, Math.min(BLOCK, log.limit() - start)).order(ByteOrder.LITTLE_ENDIAN);
            for (int at = 0; at + HEADER <= block.limit(); ) {
                int length = intactLength(block, at);
                if (length < 0) {
                    return;
                }
                record = record.concat(ByteString.copyFrom(block.slice(at + HEADER, length)));
                if (endsRecord(block.get(at + TYPE_AT))) {
                    reader.read(record);
                    record = ByteString.EMPTY;
                }
                at += HEADER + length;
            }
        }
    }

    /** Returns the bytes that append a record to a log of the given size: its fragments, and any padding at the end of a block. */
    public static byte[] frame(byte[] record, long logSize) {
        ByteArrayOutputStream framed = new ByteArrayOutputStream(HEADER + record.length);
        boolean isFirst = true;
        for (int at = 0; at < record.length; ) {
            int left = BLOCK - (int) ((logSize + framed.size()) % BLOCK);
            if (left < HEADER) {
                framed.writeBytes(new byte[left]);
                continue;
            }
            int length = Math.min(left - HEADER, record.length - at);
            int ending = isFirst ? FULL : LAST;
            int continued = isFirst ? FIRST : MIDDLE;
            ByteBuffer fragment = ByteBuffer.allocate(HEADER + length).order(ByteOrder.LITTLE_ENDIAN);
            fragment.putShort(LENGTH_AT, (short) length)
                    .put(TYPE_AT, (byte) (at + length == record.length ? ending : continued))
                    .put(HEADER, record, at, length)
                    .putInt(0, checksum(fragment.slice(TYPE_AT, 1 + length)));
            framed.writeBytes(fragment.array());
            at += length;
            isFirst = false;
        }
        return framed.toByteArray();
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
                                content, type <= FIRST, endsRecord(type), skipped, start + at + HEADER + length));
                    }
                    skipped = length < 0;
                    at += skipped ? 1 : HEADER + length;
                }
            }
        }
        return !skipped;
    }

    private static boolean endsRecord(int type) {
        return type == FULL || type == LAST;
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

    /** Returns the checksum that logs, tables and blob files store: a CRC-32C, rotated and with a constant added. */
    public static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return masked(crc);
    }

    static int masked(CRC32C crc) {
        return Integer.rotateRight((int) crc.getValue(), 15) + 0xa282ead8;
    }
}
