package dev.grapevine.ledger.rocks;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.rocksdb.LogFile;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Copies of an open database as it is at one moment. They consist of links to its files, the newest log included, which goes on growing:
 * its length at that moment is in the link's name, and the copy gets a log of its own before it is opened. So whoever writes waits neither for
 * what is in memory to be written into tables nor for a log to be copied.
 */
public final class DatabaseCopy {
    private static final String SHARED = ".log.";

    private DatabaseCopy() {}

    /** Makes a copy, whole or not at all. Nobody may write to the database meanwhile. */
    static void take(RocksDB database, Path copy) throws IOException, RocksDBException {
        Path begun = copy.resolveSibling("begun");
        ChannelFolders.delete(begun);
        Files.createDirectories(begun);
        database.disableFileDeletions();
        try {
            RocksDB.LiveFiles tables = database.getLiveFiles(false);
            database.flushWal(false);
            for (String name : tables.files) {
                add(Path.of(database.getName() + name), begun, tables.manifestFileSize);
            }
            List<LogFile> logs = database.getSortedWalFiles();
            for (LogFile log : logs) {
                Path file = Path.of(database.getName() + log.pathName());
                boolean isNewest = log.logNumber() == logs.get(logs.size() - 1).logNumber();
                String name = file.getFileName() + (isNewest ? "." + log.sizeFileBytes() : "");
                Files.createLink(begun.resolve(name), file);
            }
        } finally {
            database.enableFileDeletions();
        }
        ChannelFolders.sync(begun);
        Files.move(begun, copy, StandardCopyOption.ATOMIC_MOVE);
        ChannelFolders.sync(Objects.requireNonNull(copy.getParent()));
    }

    /** Tables never change. The index of them grows; the file that names it is small. Nobody reads the options. */
    private static void add(Path file, Path copy, long sizeOfIndex) throws IOException {
        Path target = copy.resolve(file.getFileName());
        String name = file.getFileName().toString();
        if (name.endsWith(".sst") || name.endsWith(".blob")) {
            Files.createLink(target, file);
        } else if (!name.startsWith("OPTIONS")) {
            copy(file, target, name.startsWith("MANIFEST") ? sizeOfIndex : Files.size(file));
        }
    }

    private static void copy(Path file, Path target, long length) throws IOException {
        try (InputStream from = Files.newInputStream(file);
                OutputStream to = Files.newOutputStream(target)) {
            byte[] part = new byte[1 << 16];
            for (long left = length; left > 0; ) {
                int read = from.read(part, 0, (int) Math.min(part.length, left));
                if (read < 0) {
                    throw new IOException(file + " has fewer than " + length + " bytes");
                }
                to.write(part, 0, read);
                left -= read;
            }
        }
    }

    /** The name that a file of a copy has once the copy is complete. */
    public static String nameOf(Path file) {
        String name = file.getFileName().toString();
        return name.contains(SHARED) ? name.substring(0, name.lastIndexOf('.')) : name;
    }

    /** The number of a file's bytes that belong to the copy. */
    public static long lengthOf(Path file) throws IOException {
        String name = file.getFileName().toString();
        return name.contains(SHARED) ? Long.parseLong(name.substring(name.lastIndexOf('.') + 1)) : Files.size(file);
    }

    /** Gives a copy a log of its own, unless it has one. To be done before it is opened. */
    public static void complete(Path copy) throws IOException {
        try (Stream<Path> files = Files.list(copy)) {
            for (Path shared : files.filter(
                            file -> file.getFileName().toString().contains(SHARED))
                    .toList()) {
                copy(shared, copy.resolve(nameOf(shared)), lengthOf(shared));
                Files.delete(shared);
            }
        }
    }
}
