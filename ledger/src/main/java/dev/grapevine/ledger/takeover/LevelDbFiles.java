package dev.grapevine.ledger.takeover;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/**
 * Reads the entries in the tables and logs of a LevelDB that is not open. LevelDB's own libraries write to a database when they open it, and
 * RocksDB no longer reads these tables. Entries come in no order, and overwritten ones may be among them.
 */
final class LevelDbFiles {
    private static final int LOG_BLOCK = 32 << 10;
    private static final int LOG_HEADER = 7;
    private static final int FULL = 1;
    private static final int LAST = 4;
    private static final int FOOTER = 48;
    private static final long TABLE_MAGIC = 0xdb4775248b80fb57L;
    private static final int BLOCK_TRAILER = 5;
    private static final int SNAPPY = 1;
    private static final int PUT = 1;
    private static final int CRC_MASK = 0xa282ead8;
    private static final int CRC_ROTATION = 15;

    /**
     * A write or a deletion.
     *
     * @param sequence grows with each write to the database
     * @param value empty for a deletion
     */
    record Entry(ByteString key, long sequence, Optional<ByteString> value) {}

    /** Takes entries, and may find them malformed. */
    interface Reader {
        void read(Entry entry) throws IOException;
    }

    private LevelDbFiles() {}

    /**
     * Gives every entry to the reader; none if there is no such folder.
     *
     * @throws IOException if a table is damaged
     */
    static void read(Path folder, Reader reader) throws IOException {
        for (Path file : withEntries(folder)) {
            if (file.toString().endsWith(".ldb")) {
                readTable(file, reader);
            } else {
                readLog(Files.readAllBytes(file), reader);
            }
        }
    }

    /** The tables and logs, by name; none if there is no such folder. */
    static List<Path> withEntries(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> file.toString().endsWith(".ldb") || file.toString().endsWith(".log"))
                    .sorted()
                    .toList();
        }
    }

    /** A log consists of blocks, and these of the fragments of write batches. It ends at the first fragment that a crash has torn. */
    private static void readLog(byte[] log, Reader reader) throws IOException {
        ByteBuffer numbers = ByteBuffer.wrap(log).order(ByteOrder.LITTLE_ENDIAN);
        ByteString batch = ByteString.EMPTY;
        int at = 0;
        while (at + LOG_HEADER <= log.length) {
            int length = Short.toUnsignedInt(numbers.getShort(at + Integer.BYTES));
            int content = at + LOG_HEADER;
            if (content + length > log.length || numbers.getInt(at) != checksum(log, content - 1, length + 1)) {
                return;
            }
            batch = batch.concat(ByteString.copyFrom(log, content, length));
            if (log[content - 1] == FULL || log[content - 1] == LAST) {
                readBatch(batch.newCodedInput(), reader);
                batch = ByteString.EMPTY;
            }
            at = content + length;
            int leftInBlock = LOG_BLOCK - at % LOG_BLOCK;
            at += leftInBlock < LOG_HEADER ? leftInBlock : 0;
        }
    }

    private static void readBatch(CodedInputStream batch, Reader reader) throws IOException {
        long sequence = batch.readFixed64();
        for (int left = batch.readFixed32(); left > 0; left--) {
            boolean isPut = batch.readRawByte() == PUT;
            reader.read(new Entry(
                    batch.readBytes(), sequence++, isPut ? Optional.of(batch.readBytes()) : Optional.empty()));
        }
    }

    /** The footer names the index block, whose values name the data blocks. */
    private static void readTable(Path file, Reader reader) throws IOException {
        byte[] table = Files.readAllBytes(file);
        // A process that ends in a compaction leaves a table without a footer. Its entries are still in the older
        // tables.
        if (table.length < FOOTER
                || ByteBuffer.wrap(table).order(ByteOrder.LITTLE_ENDIAN).getLong(table.length - Long.BYTES)
                        != TABLE_MAGIC) {
            return;
        }
        List<Map.Entry<ByteString, ByteString>> index;
        try {
            CodedInputStream footer = CodedInputStream.newInstance(table, table.length - FOOTER, FOOTER);
            footer.readRawVarint64();
            footer.readRawVarint64();
            index = rows(file, table, footer);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException(file + " is truncated or damaged", e);
        }
        for (Map.Entry<ByteString, ByteString> block : index) {
            for (Map.Entry<ByteString, ByteString> row :
                    rows(file, table, block.getValue().newCodedInput())) {
                int keyEnd = row.getKey().size() - Long.BYTES;
                long sequenceAndKind =
                        row.getKey().substring(keyEnd).newCodedInput().readFixed64();
                reader.read(new Entry(
                        row.getKey().substring(0, keyEnd),
                        sequenceAndKind >>> Byte.SIZE,
                        (byte) sequenceAndKind == PUT ? Optional.of(row.getValue()) : Optional.empty()));
            }
        }
    }

    /** The rows of the block that a handle (offset and size) names. Each key shares a prefix with the key before it. */
    private static List<Map.Entry<ByteString, ByteString>> rows(Path file, byte[] table, CodedInputStream handle)
            throws IOException {
        int offset = handle.readRawVarint32();
        int size = handle.readRawVarint32();
        ByteBuffer trailer =
                ByteBuffer.wrap(table, offset + size, BLOCK_TRAILER).order(ByteOrder.LITTLE_ENDIAN);
        boolean packed = trailer.get() == SNAPPY;
        if (trailer.getInt() != checksum(table, offset, size + 1)) {
            throw new IOException(file + " is damaged at byte " + offset);
        }
        byte[] stored = Arrays.copyOfRange(table, offset, offset + size);
        byte[] block = packed ? Snappy.unpack(stored) : stored;
        int restarts = ByteBuffer.wrap(block).order(ByteOrder.LITTLE_ENDIAN).getInt(block.length - Integer.BYTES);
        CodedInputStream input = CodedInputStream.newInstance(block, 0, block.length - (restarts + 1) * Integer.BYTES);
        List<Map.Entry<ByteString, ByteString>> rows = new ArrayList<>();
        ByteString key = ByteString.EMPTY;
        while (!input.isAtEnd()) {
            int shared = input.readRawVarint32();
            int own = input.readRawVarint32();
            int valueSize = input.readRawVarint32();
            key = key.substring(0, shared).concat(ByteString.copyFrom(input.readRawBytes(own)));
            rows.add(Map.entry(key, ByteString.copyFrom(input.readRawBytes(valueSize))));
        }
        return rows;
    }

    private static int checksum(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return Integer.rotateRight((int) crc.getValue(), CRC_ROTATION) + CRC_MASK;
    }
}
