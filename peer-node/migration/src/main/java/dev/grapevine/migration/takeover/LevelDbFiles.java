package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.LogFile;
import dev.grapevine.ledger.rocks.LogFile.DamageHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/**
 * Reads the entries in the tables and logs of a LevelDB that is not open. LevelDB's own libraries write to a database when they open it, and
 * RocksDB no longer reads these tables. Entries come in no order, and overwritten ones may be among them. No file is held in memory.
 */
final class LevelDbFiles {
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

    /** Decodes bytes whose checksum is right. It need not check their bounds. */
    interface Decoder<T> {
        T decode() throws IOException;
    }

    private LevelDbFiles() {}

    /** Runs a decoder. Malformed bytes count as damage of their file or database, and give no result. The message has none of them, as they may be private. */
    static <T> Optional<T> decode(Path source, DamageHandler handler, Decoder<T> decoder) throws IOException {
        try {
            return Optional.of(decoder.decode());
        } catch (InvalidProtocolBufferException | IndexOutOfBoundsException | IllegalArgumentException e) {
            handler.handle(malformed(source, e));
            return Optional.empty();
        }
    }

    private static IOException malformed(Path source, Exception cause) {
        return new IOException(source + " has a malformed record", cause);
    }

    private static void readLog(Path file, Reader reader, DamageHandler handler) throws IOException {
        LogFile.readRecords(
                file,
                batch -> {
                    for (Entry entry : decode(file, handler, () -> entries(batch.newCodedInput()))
                            .orElse(List.of())) {
                        reader.read(entry);
                    }
                },
                handler);
    }

    /**
     * Gives every entry to the reader; none if there is no such folder.
     *
     * @throws IOException if a file is damaged
     */
    static void read(Path folder, Reader reader) throws IOException {
        read(folder, ByteString.EMPTY, reader, DamageHandler.FAIL);
    }

    /**
     * Passes the entries whose keys begin with a prefix to the reader. Only those blocks of a table are read that can hold such keys. If the
     * handler lets the read skip damage, the newest entry of a key may be lost, so the caller must verify what it gets.
     */
    static void read(Path folder, ByteString prefix, Reader reader, DamageHandler handler) throws IOException {
        Reader selecting = entry -> {
            if (entry.key().startsWith(prefix)) {
                reader.read(entry);
            }
        };
        for (Path file : withEntries(folder)) {
            if (!file.toString().endsWith(".ldb")) {
                readLog(file, selecting, handler);
                continue;
            }
            try (LevelDbTable table = new LevelDbTable(file)) {
                // An interrupted compaction leaves a table without a footer. The manifest does not list that table.
                if (table.hasFooter()) {
                    table.read(prefix, selecting, handler);
                } else if (Manifest.of(folder).tables.contains(number(file))) {
                    handler.handle(new IOException(file + " is truncated or damaged"));
                }
            }
        }
    }

    /** The tables and logs, by name; none if there is no such folder. */
    static List<Path> withEntries(Path folder) throws IOException {
        return FileLookup.entries(folder).stream()
                .filter(file ->
                        file.toString().endsWith(".ldb") || file.toString().endsWith(".log"))
                .toList();
    }

    /** The newest value of each key that begins with a prefix and is not deleted. All these keys must fit in memory. */
    static Map<ByteString, ByteString> current(Path folder, ByteString prefix) throws IOException {
        Map<ByteString, Entry> newest = new HashMap<>();
        read(
                folder,
                prefix,
                entry -> newest.merge(
                        entry.key(), entry, (one, other) -> one.sequence() > other.sequence() ? one : other),
                DamageHandler.FAIL);
        Map<ByteString, ByteString> values = new HashMap<>();
        newest.forEach((key, entry) -> entry.value().ifPresent(value -> values.put(key, value)));
        return values;
    }

    /**
     * Visits the current rows with a prefix in the order of their keys, however many they are.
     *
     * @param digest turns a value into what the visitor gets, which is stored until all entries have been read
     * @param visitor gets each key without the prefix
     */
    static void readCurrent(
            Path folder,
            ByteString prefix,
            ScratchRows scratch,
            UnaryOperator<ByteString> digest,
            BiConsumer<ByteString, ByteString> visitor)
            throws IOException {
        // A row has the sequence number and, unless it is a deletion, one more byte and the digest.
        ScratchRows.Table newest = scratch.table();
        Reader merging = entry -> {
            ByteString key = entry.key().substring(prefix.size());
            if (newest.get(key)
                    .filter(row -> row.asReadOnlyByteBuffer().getLong() > entry.sequence())
                    .isEmpty()) {
                ByteString sequence = ByteString.copyFrom(Keys.number(entry.sequence()));
                newest.put(
                        key,
                        entry.value()
                                .map(value -> sequence.concat(ByteString.copyFrom(new byte[] {PUT}))
                                        .concat(digest.apply(value)))
                                .orElse(sequence));
            }
        };
        try {
            read(folder, prefix, merging, DamageHandler.FAIL);
            newest.forEach(ByteString.EMPTY, (key, row) -> {
                if (row.size() > Long.BYTES) {
                    visitor.accept(key, row.substring(Long.BYTES + 1));
                }
            });
        } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
            throw malformed(folder, e);
        }
    }

    /** The highest sequence number in use. Only the manifest remembers those of entries that a compaction has dropped. */
    static long lastSequence(Path folder) throws IOException {
        LongAccumulator last = new LongAccumulator(Math::max, Manifest.of(folder).lastSequence);
        for (Path file : FileLookup.entries(folder)) {
            if (file.toString().endsWith(".log")) {
                LogFile.readRecords(
                        file,
                        record -> {
                            CodedInputStream batch = record.newCodedInput();
                            decode(file, DamageHandler.FAIL, () -> batch.readFixed64() + batch.readFixed32())
                                    .ifPresent(last::accumulate);
                        },
                        DamageHandler.FAIL);
            }
        }
        return last.get();
    }

    /** Makes an empty database in a directory that has none. A repetition completes an interrupted call. */
    static void createIfAbsent(Path folder) throws IOException {
        if (FileLookup.exists(folder.resolve("CURRENT"))) {
            return;
        }
        // The fields are the order of the keys, and the numbers of the log, the next file and the last write.
        ByteString order = ByteString.copyFromUtf8("leveldb.BytewiseComparator");
        ByteString edit = ByteString.copyFrom(new byte[] {1, (byte) order.size()})
                .concat(order)
                .concat(ByteString.copyFrom(new byte[] {2, 0, 3, 1, 4, 0}));
        PrivateFiles.createFolder(folder);
        new DurableFile(folder.resolve("MANIFEST-000000")).replace(LogFile.frame(edit.toByteArray(), 0));
        new DurableFile(folder.resolve("CURRENT")).replace("MANIFEST-000000\n".getBytes(StandardCharsets.US_ASCII));
    }

    /** The manifests record these facts about the database. */
    private static final class Manifest {
        private final Set<Long> tables = new HashSet<>();
        private long lastSequence;

        static Manifest of(Path folder) throws IOException {
            Manifest manifest = new Manifest();
            for (Path file : FileLookup.entries(folder)) {
                if (file.getFileName().toString().startsWith("MANIFEST-")) {
                    try {
                        LogFile.readRecords(
                                file, edit -> manifest.apply(file, edit.newCodedInput()), DamageHandler.FAIL);
                    } catch (InvalidProtocolBufferException e) {
                        throw malformed(file, e);
                    }
                }
            }
            return manifest;
        }

        /**
         * A record consists of tagged fields. Each is a series of byte strings (b), sequence numbers (s), numbers of deleted (d) and added (a)
         * tables, and other numbers (n).
         */
        private void apply(Path file, CodedInputStream edit) throws IOException {
            while (!edit.isAtEnd()) {
                String parts = switch (edit.readRawVarint32()) {
                    case 1 -> "b";
                    case 2, 3, 9 -> "n";
                    case 4 -> "s";
                    case 5 -> "nb";
                    case 6 -> "nd";
                    case 7 -> "nanbb";
                    default -> throw new IOException(file + " has a field of an unknown kind");
                };
                for (int index = 0; index < parts.length(); index++) {
                    long number = edit.readRawVarint64();
                    switch (parts.charAt(index)) {
                        case 'b' -> edit.skipRawBytes((int) number);
                        case 's' -> lastSequence = Math.max(lastSequence, number);
                        case 'd' -> tables.remove(number);
                        case 'a' -> tables.add(number);
                        default -> {}
                    }
                }
            }
        }
    }

    /** The highest number in the name of a file. Logs, tables and manifests share one series. */
    static long lastFileNumber(Path folder) throws IOException {
        return FileLookup.entries(folder).stream()
                .mapToLong(LevelDbFiles::number)
                .max()
                .orElse(0);
    }

    private static long number(Path file) {
        String digits = file.getFileName().toString().replaceAll("\\D", "");
        return digits.matches("\\d{1,18}") ? Long.parseLong(digits) : 0;
    }

    private static List<Entry> entries(CodedInputStream batch) throws IOException {
        List<Entry> entries = new ArrayList<>();
        long sequence = batch.readFixed64();
        for (int left = batch.readFixed32(); left > 0; left--) {
            boolean isPut = batch.readRawByte() == PUT;
            entries.add(new Entry(
                    batch.readBytes(), sequence++, isPut ? Optional.of(batch.readBytes()) : Optional.empty()));
        }
        return entries;
    }
}
