package dev.grapevine.ledger.rocks;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.rocksdb.LogFile;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies of an open database as it is at one moment. They consist of links to its files, the newest log included, which goes on growing:
 * its length at that moment is in the link's name, and the copy gets a log of its own before it is opened. So whoever writes waits neither for
 * what is in memory to be written into tables nor for a log to be copied. On a file system without hard links, the writer waits until all files are copied.
 */
public final class DatabaseCopy {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseCopy.class);
    private static final String SHARED = ".log.";
    /** A copy without links leaves this many bytes free for commits. */
    private static final long RESERVE = 32L << 20;

    private record SharedFile(Path source, Path target) {}

    private DatabaseCopy() {}

    /**
     * Makes a copy, whole or not at all. Nobody may write to the database meanwhile.
     *
     * @param syncLog syncs the database's WALs, which the copy shares
     */
    static void take(RocksDB database, Path copy, Runnable syncLog) throws IOException, RocksDBException {
        Path begun = copy.resolveSibling("begun");
        ChannelFolders.delete(begun);
        Files.createDirectories(begun);
        database.disableFileDeletions();
        try {
            List<SharedFile> shared = sharedFiles(database, begun);
            syncLog.run();
            share(shared);
        } catch (IOException e) {
            // A partial copy would keep the disk full.
            ChannelFolders.delete(begun);
            throw e;
        } finally {
            database.enableFileDeletions();
        }
        ChannelFolders.sync(begun);
        Files.move(begun, copy, StandardCopyOption.ATOMIC_MOVE);
        ChannelFolders.sync(Objects.requireNonNull(copy.getParent()));
    }

    /** Copies the manifest and the file that names it, and returns the tables and logs. Nobody reads the options. */
    private static List<SharedFile> sharedFiles(RocksDB database, Path copy) throws IOException, RocksDBException {
        List<SharedFile> shared = new ArrayList<>();
        RocksDB.LiveFiles live = database.getLiveFiles(false);
        database.flushWal(false);
        for (String path : live.files) {
            Path file = Path.of(database.getName() + path);
            String name = file.getFileName().toString();
            if (name.endsWith(".sst") || name.endsWith(".blob")) {
                shared.add(new SharedFile(file, copy.resolve(name)));
            } else if (!name.startsWith("OPTIONS")) {
                copy(file, copy.resolve(name), name.startsWith("MANIFEST") ? live.manifestFileSize : Files.size(file));
            }
        }
        List<LogFile> logs = database.getSortedWalFiles();
        for (LogFile log : logs) {
            Path file = Path.of(database.getName() + log.pathName());
            boolean isNewest = log.logNumber() == logs.get(logs.size() - 1).logNumber();
            shared.add(new SharedFile(
                    file, copy.resolve(file.getFileName() + (isNewest ? "." + log.sizeFileBytes() : ""))));
        }
        return shared;
    }

    private static void share(List<SharedFile> files) throws IOException {
        for (int i = 0; i < files.size(); i++) {
            try {
                Files.createLink(files.get(i).target(), files.get(i).source());
            } catch (FileSystemException | UnsupportedOperationException refusal) {
                copyInstead(files.subList(i, files.size()), refusal);
                return;
            }
        }
    }

    /** Java does not tell a file system without links from other failures. Those make the copy fail too. */
    private static void copyInstead(List<SharedFile> files, Exception refusal) throws IOException {
        long bytes = 0;
        for (SharedFile file : files) {
            bytes += Files.size(file.source());
        }
        long free = files.get(0).target().resolveSibling("").toFile().getUsableSpace();
        if (free < bytes + RESERVE) {
            throw new IOException("No space left on device: the ledger's files cannot be hard-linked, and a copy needs "
                    + ((bytes + RESERVE) >> 20) + " MiB, of which " + (free >> 20) + " MiB are free");
        }
        LOG.warn(
                "Commits pause while a ledger is copied, because its files cannot be hard-linked: bytes={} reason={}",
                bytes,
                refusal.toString());
        for (SharedFile file : files) {
            copy(file.source(), file.target(), Files.size(file.source()));
        }
    }

    private static void copy(Path file, Path target, long length) throws IOException {
        try (InputStream from = Files.newInputStream(file);
                FileOutputStream to = new FileOutputStream(target.toFile())) {
            byte[] part = new byte[1 << 16];
            for (long left = length; left > 0; ) {
                int read = from.read(part, 0, (int) Math.min(part.length, left));
                if (read < 0) {
                    throw new IOException(file + " has fewer than " + length + " bytes");
                }
                to.write(part, 0, read);
                left -= read;
            }
            to.getChannel().force(true);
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
                ChannelFolders.sync(copy);
                Files.delete(shared);
            }
        }
    }
}
