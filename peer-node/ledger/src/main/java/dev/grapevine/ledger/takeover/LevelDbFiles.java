package dev.grapevine.ledger.takeover;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import dev.grapevine.ledger.rocks.LogFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.stream.Stream;

/**
 * Reads the entries in the tables and logs of a LevelDB that is not open. LevelDB's own libraries write to a database when they open it, and
 * RocksDB no longer reads these tables. Entries come in no order, and overwritten ones may be among them.
 */
final class LevelDbFiles {
    private static final int FOOTER = 48;
    private static final long TABLE_MAGIC = 0xdb4775248b80fb57L;
    private static final int BLOCK_TRAILER = 5;
    private static final int SNAPPY = 1;
    static final int PUT = 1;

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
                LogFile.readRecords(file, batch -> readBatch(batch.newCodedInput(), reader));
            }
        }
    }

    /** The tables and logs, by name; none if there is no such folder. */
    static List<Path> withEntries(Path folder) throws IOException {
        return list(folder).stream()
                .filter(file ->
                        file.toString().endsWith(".ldb") || file.toString().endsWith(".log"))
                .toList();
    }

    /** The newest value of each key that begins with a prefix and is not deleted. */
    static Map<ByteString, ByteString> current(Path folder, ByteString prefix) throws IOException {
        Map<ByteString, Entry> newest = new HashMap<>();
        read(folder, entry -> {
            if (entry.key().startsWith(prefix)) {
                newest.merge(entry.key(), entry, (one, other) -> one.sequence() > other.sequence() ? one : other);
            }
        });
        Map<ByteString, ByteString> values = new HashMap<>();
        newest.forEach((key, entry) -> entry.value().ifPresent(value -> values.put(key, value)));
        return values;
    }

    /** The highest sequence number in use. Only the manifest remembers those of entries that a compaction has dropped. */
    static long lastSequence(Path folder) throws IOException {
        LongAccumulator last = new LongAccumulator(Math::max, 0);
        for (Path file : list(folder)) {
            if (file.getFileName().toString().startsWith("MANIFEST-")) {
                LogFile.readRecords(file, edit -> readSequences(file, edit.newCodedInput(), last));
            } else if (file.toString().endsWith(".log")) {
                LogFile.readRecords(file, record -> {
                    CodedInputStream batch = record.newCodedInput();
                    last.accumulate(batch.readFixed64() + batch.readFixed32());
                });
            }
        }
        return last.get();
    }

    /** A record of the manifest consists of tagged fields, each a series of numbers (n), sequence numbers (s) and byte strings (b). */
    private static void readSequences(Path file, CodedInputStream edit, LongAccumulator last) throws IOException {
        while (!edit.isAtEnd()) {
            String parts = switch (edit.readRawVarint32()) {
                case 1 -> "b";
                case 2, 3, 9 -> "n";
                case 4 -> "s";
                case 5 -> "nb";
                case 6 -> "nn";
                case 7 -> "nnnbb";
                default -> throw new IOException(file + " has a field of an unknown kind");
            };
            for (int index = 0; index < parts.length(); index++) {
                long number = edit.readRawVarint64();
                if (parts.charAt(index) == 'b') {
                    edit.skipRawBytes((int) number);
                } else if (parts.charAt(index) == 's') {
                    last.accumulate(number);
                }
            }
        }
    }

    /** The highest number in the name of a file. Logs, tables and manifests share one series. */
    static long lastFileNumber(Path folder) throws IOException {
        return list(folder).stream()
                .map(file -> file.getFileName().toString().replaceAll("\\D", ""))
                .filter(digits -> digits.matches("\\d{1,18}"))
                .mapToLong(Long::parseLong)
                .max()
                .orElse(0);
    }

    private static List<Path> list(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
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
        if (trailer.getInt() != LogFile.checksum(ByteBuffer.wrap(table, offset, size + 1))) {
            throw new IOException(file + " is damaged at byte " + offset);
        }
        byte[] block = Arrays.copyOfRange(table, offset, offset + size);
        try {
            block = packed ? Snappy.unpack(block) : block;
        } catch (IOException e) {
            throw new IOException(file + " is damaged at byte " + offset + ": " + e.getMessage(), e);
        }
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
}
