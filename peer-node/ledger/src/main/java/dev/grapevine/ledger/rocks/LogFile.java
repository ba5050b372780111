package dev.grapevine.ledger.rocks;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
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

    /** Is notified of each damaged part of a file. The part is skipped unless the handler throws. */
    public interface DamageHandler {
        /** Ends the read at the first damage. */
        DamageHandler FAIL = damage -> {
            throw damage;
        };

        void handle(IOException damage) throws IOException;
    }

    /**
     * Reads the records with one block and one record in memory. As in LevelDB, damage costs the rest of its block and the records that touch
     * it. A torn end is not reported as damage, because a crash leaves one.
     */
    public static void readRecords(Path file, RecordReader reader, DamageHandler handler) throws IOException {
        ByteBuffer block = ByteBuffer.allocate(BLOCK).order(ByteOrder.LITTLE_ENDIAN);
        ByteString record = null;
        long tornAt = -1;
        try (FileChannel log = FileChannel.open(file)) {
            for (long start = 0; start < log.size(); start += BLOCK) {
                try {
                    fill(block, log, start);
                } catch (IOException e) {
                    if (!BadSector.isIn(file, start, BLOCK)) {
                        throw e;
                    }
                    handler.handle(new IOException(file + " is unreadable at byte " + start, e));
                    record = null;
                    continue;
                }
                for (int at = 0; at + HEADER <= block.limit(); ) {
                    int length = intactLength(block, at);
                    if (length < 0) {
                        tornAt = tornAt < 0 ? start + at : tornAt;
                        record = null;
                        break;
                    }
                    if (tornAt >= 0) {
                        handler.handle(new IOException(file + " is damaged at byte " + tornAt));
                        tornAt = -1;
                    }
                    int type = block.get(at + TYPE_AT);
                    ByteString before = type <= FIRST ? ByteString.EMPTY : record;
                    record = before == null
                            ? null
                            : before.concat(ByteString.copyFrom(block.slice(at + HEADER, length)));
                    if (record != null && endsRecord(type)) {
                        reader.read(record);
                        record = null;
                    }
                    at += HEADER + length;
                }
            }
        }
    }

    private static void fill(ByteBuffer block, FileChannel log, long start) throws IOException {
        block.clear();
        while (block.hasRemaining() && log.read(block, start + block.position()) >= 0) {
            // A read may return fewer bytes than the file has.
        }
        block.flip();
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

    /** Reads the intact fragments of a file. After damage it resumes at the next block, which always begins with a fragment's header. */
    public static void read(Path file, Visitor visitor) throws IOException {
        read(file, visitor, BLOCK);
    }

    /** As {@link #read}, but it tries every byte behind damage. The fragments that it finds there may be bytes inside a client's value. */
    public static void search(Path file, Visitor visitor) throws IOException {
        read(file, visitor, 1);
    }

    private static void read(Path file, Visitor visitor, int stepOverDamage) throws IOException {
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
                    at += skipped ? stepOverDamage : HEADER + length;
                }
            }
        }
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
