package dev.grapevine.ledger.rocks;

import java.io.File;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.rocksdb.LevelMetaData;
import org.rocksdb.SstFileMetaData;

/** Estimates the disk space that a database's files take, and that rewriting them takes until the old files are deleted. */
public record Footprint(ChannelDatabase database) {
    /** The free bytes on a directory's disk. Some network file systems report no sizes at all, and count as unlimited. */
    public static long freeBytes(Path directory) {
        return directory.toFile().getTotalSpace() > 0 ? directory.toFile().getUsableSpace() : Long.MAX_VALUE;
    }

    public Path directory() {
        return database.use(open -> Path.of(open.db().getName()));
    }

    /** The size of the blob files, which hold the blocks. */
    public long blobBytes() {
        return property(Table.BLOCKS, "live-blob-file-size");
    }

    /** The bytes of deleted blocks in blob files that still have other blocks. */
    public long blobGarbage() {
        return property(Table.BLOCKS, "live-blob-file-garbage-size");
    }

    /** About how many more bytes of blocks have to be deleted to free the oldest blob file; 0 if there is no such file. */
    public long restOfOldestBlobFile() {
        File[] blobs = directory().toFile().listFiles((parent, name) -> name.endsWith(".blob"));
        return Arrays.stream(blobs == null ? new File[0] : blobs)
                .min(Comparator.comparingInt((File blob) -> blob.getName().length())
                        .thenComparing(File::getName))
                .map(oldest -> Math.max(1, oldest.length() - blobGarbage()))
                .orElse(0L);
    }

    /** Whether a file of the blocks' keys has only numbers below this one, so that it can be deleted without a compaction. */
    public boolean hasFileBelow(long block) {
        return levels(Table.BLOCKS).stream()
                .flatMap(level -> level.files().stream())
                .anyMatch(file -> isBelow(file, block));
    }

    static boolean isBelow(SstFileMetaData file, long block) {
        return Arrays.compareUnsigned(file.largestKey(), Keys.number(block)) < 0;
    }

    /** The size of a table's memtables. */
    public long unflushed(Table table) {
        return property(table, "cur-size-all-mem-tables");
    }

    /** What a flush writes, with the compactions that it sets off. */
    public long ofFlush() {
        long bytes = 0;
        for (Table table : Table.values()) {
            boolean isWritten = property(table, "num-entries-active-mem-table") > 0;
            boolean isDue =
                    levels(table).get(0).files().size() + 1 >= database.use(open -> open.compactionTrigger(table));
            bytes += unflushed(table);
            if (table != Table.BLOCKS && isWritten && isDue) {
                bytes += unflushed(table) + ofCompaction(table);
            }
        }
        return bytes;
    }

    /** What the next compaction of a table's level 0 writes at most: that level and the next one with files. */
    public long ofCompaction(Table table) {
        List<LevelMetaData> levels = levels(table);
        return levels.get(0).size()
                + levels.stream()
                        .skip(1)
                        .mapToLong(LevelMetaData::size)
                        .filter(size -> size > 0)
                        .findFirst()
                        .orElse(0);
    }

    public List<LevelMetaData> levels(Table table) {
        return database.use(
                open -> open.db().getColumnFamilyMetaData(open.of(table)).levels());
    }

    private long property(Table table, String name) {
        return database.use(open -> open.db().getLongProperty(open.of(table), "rocksdb." + name));
    }
}
