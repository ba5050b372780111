package dev.grapevine.ledger;

import dev.grapevine.ledger.rocks.RocksLibrary;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.rocksdb.Options;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;

/** The ways in which a disk damages a file. */
public enum FileDamage {
    ZEROED_PAGE,
    TRUNCATED,
    DELETED;

    private static final int PAGE = 4096;

    /** Damages a file at a random place. It keeps its modification time, as after a real fault. */
    public void apply(Path file, RandomGenerator random) throws IOException {
        long size = Files.size(file);
        FileTime modified = Files.getLastModifiedTime(file);
        if (this == DELETED) {
            Files.delete(file);
            return;
        }
        try (FileChannel open = FileChannel.open(file, StandardOpenOption.WRITE)) {
            long place = size == 0 ? 0 : random.nextLong(size);
            long page = place - place % PAGE;
            if (this == TRUNCATED) {
                open.truncate(place);
            } else {
                open.write(ByteBuffer.allocate((int) Math.min(PAGE, size - page)), page);
            }
        }
        Files.setLastModifiedTime(file, modified);
    }

    /** Groups the files of a database by their kind: a column family's name, or a word such as {@code blob}. */
    public static SortedMap<String, List<Path>> kindsIn(Path database) throws IOException {
        SortedMap<String, List<Path>> kinds = new TreeMap<>();
        try (Stream<Path> files = Files.list(database)) {
            for (Path file : files.sorted().toList()) {
                String name = file.getFileName().toString();
                String kind = name.endsWith(".sst") ? columnFamily(file) : name.replaceAll("\\.old.*|[-.\\d]", "");
                kinds.computeIfAbsent(kind, any -> new ArrayList<>()).add(file);
            }
        }
        return kinds;
    }

    private static String columnFamily(Path table) {
        RocksLibrary.load();
        try (Options options = new Options();
                SstFileReader reader = new SstFileReader(options)) {
            reader.open(table.toString());
            return new String(reader.getTableProperties().getColumnFamilyName(), StandardCharsets.UTF_8);
        } catch (RocksDBException e) {
            // A compaction of an open database is writing the table, or has deleted it.
            return "unreadable";
        }
    }
}
