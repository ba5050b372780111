package dev.grapevine.ledger.rocks;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/**
 * Records beside a database how much of it was durable. The file is written after the database was synced, and is not synced itself. After a
 * power cut it may be behind the database, but it is ahead only if the database has lost synced writes.
 *
 * <p>The file is open only while it is written, so that many chains do not keep as many handles.
 */
public final class HeightMark {
    private static final Set<StandardOpenOption> OPTIONS = Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    private static final int BYTES = 4 * Long.BYTES;

    private final Path file;
    private final Lock lock = new ReentrantLock();
    private long height;
    private long sequence;
    private @Nullable Path manifest;
    private long manifestBytes;

    /**
     * The content of the file. A number is 0 if it is not recorded; a backup records no MANIFEST.
     *
     * @param height the number of blocks
     * @param sequence RocksDB's number of the last write
     * @param manifest the number of the MANIFEST, whose size is {@code manifestBytes}
     */
    public record Durable(long height, long sequence, long manifest, long manifestBytes) {
        /** The file for a copy of the database, whose MANIFEST may be another. */
        public byte[] forCopy(long blocks) {
            return ByteBuffer.allocate(2 * Long.BYTES)
                    .putLong(blocks)
                    .putLong(sequence)
                    .array();
        }
    }

    public HeightMark(Path database) {
        this.file = ChannelFolders.heightMark(database);
    }

    /** Reads the file. Later writes never record less than that. */
    public Durable read() throws IOException {
        lock.lock();
        try {
            byte[] noted;
            try (InputStream open = Files.newInputStream(file)) {
                noted = open.readNBytes(BYTES);
            } catch (NoSuchFileException none) {
                noted = new byte[0];
            }
            byte[] whole = Arrays.copyOf(noted, noted.length - noted.length % Long.BYTES);
            ByteBuffer numbers = ByteBuffer.wrap(Arrays.copyOf(whole, BYTES));
            manifest = null;
            height = numbers.getLong();
            sequence = numbers.getLong();
            return new Durable(height, sequence, numbers.getLong(), numbers.getLong());
        } finally {
            lock.unlock();
        }
    }

    /**
     * Records that at least so many blocks and writes are durable.
     *
     * @throws UncheckedIOException if the disk fails
     */
    void raise(long blocks, long writes, RocksDB source) throws RocksDBException {
        lock.lock();
        try {
            height = Math.max(height, blocks);
            sequence = Math.max(sequence, writes);
            // The file's own size may include a write that has failed or is not synced, and asking RocksDB lists all
            // its
            // files.
            if (manifest == null || manifest.toFile().length() != manifestBytes) {
                RocksDB.LiveFiles live = source.getLiveFiles(false);
                manifestBytes = live.manifestFileSize;
                manifest = live.files.stream()
                        .filter(name -> name.contains(DatabaseFiles.MANIFEST))
                        .map(name -> Path.of(source.getName() + name))
                        .findFirst()
                        .orElseThrow();
            }
            ByteBuffer numbers = ByteBuffer.allocate(BYTES)
                    .putLong(height)
                    .putLong(sequence)
                    .putLong(DatabaseFiles.number(manifest))
                    .putLong(manifestBytes);
            try (FileChannel open = FileChannel.open(file, OPTIONS, PrivateFiles.ofFile(file))) {
                open.write(numbers.flip(), 0);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot record the height of a ledger: " + Printable.reason(e), e);
            }
        } finally {
            lock.unlock();
        }
    }

    /** Removes the file durably, which has to precede any deliberate shortening of the chain. */
    void delete() {
        lock.lock();
        try {
            height = 0;
            try {
                Files.deleteIfExists(file);
                ChannelFolders.sync(Objects.requireNonNull(file.toAbsolutePath().getParent()));
            } catch (IOException e) {
                throw new UncheckedIOException(
                        "cannot delete the recorded height of a ledger: " + Printable.reason(e), e);
            }
        } finally {
            lock.unlock();
        }
    }
}
