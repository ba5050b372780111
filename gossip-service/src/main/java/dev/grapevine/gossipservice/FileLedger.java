package dev.grapevine.gossipservice;

import com.google.common.collect.Lists;
import com.google.common.io.Closer;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.node.storage.FolderLock;
import dev.grapevine.proto.DurableFile;
import dev.grapevine.proto.PrivateFiles;
import dev.grapevine.proto.api.PublicApi;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the blocks of one channel in a directory, and survives a crash or a power cut at any moment. This class is thread-safe.
 *
 * <p>The file {@code blocks} holds the blocks in order. The file {@code index} has an entry for each: the offset in eight
 * bytes, and in four bytes each the length, the block's CRC-32C and the entry's. A block is synced before its entry is written.
 */
@PublicApi
public final class FileLedger implements BlockLedger, Closeable {
    private static final Logger log = LoggerFactory.getLogger(FileLedger.class);
    private static final FolderFormat FORMAT = new FolderFormat(1);
    private static final int ENTRY_BYTES = 20;

    /** One sync covers at most this many entries, so a crash can tear no earlier one. */
    private static final int BATCH = 1024;

    private record Entry(long offset, int length, int checksum) {
        long end() {
            return offset + length;
        }

        byte[] encode() {
            ByteBuffer bytes = ByteBuffer.allocate(ENTRY_BYTES)
                    .putLong(offset)
                    .putInt(length)
                    .putInt(checksum);
            return bytes.putInt(crc(bytes.duplicate().flip())).array();
        }
    }

    private final Path directory;
    private final Closer resources;

    // An interrupt of the calling thread would close a FileChannel for good.
    private final RandomAccessFile index;
    private final RandomAccessFile data;

    private long height;
    private long end;

    private FileLedger(Path directory, Closer resources) throws IOException {
        this.directory = directory;
        this.resources = resources;
        if (Files.exists(directory.resolve("incarnation"))) {
            throw new IOException(directory + " is the storage directory of a node; give the ledger its own");
        }
        PrivateFiles.createFolder(directory);
        FolderLock lock = FolderLock.tryTake(directory, FORMAT)
                .orElseThrow(() ->
                        new IOException(directory + " is in use; give each channel of each member its own directory"));
        resources.<Closeable>register(lock::close);
        if (Files.exists(directory.resolve("blocks")) && !Files.exists(directory.resolve("index"))) {
            throw damage("its index is missing");
        }
        lock.claim();
        this.index = openFile(directory.resolve("index"), resources);
        this.data = openFile(directory.resolve("blocks"), resources);
        recover();
    }

    /**
     * Opens the ledger in a directory, or creates an empty one. The caller closes it after the service.
     *
     * @throws IOException if the directory is in use, damaged or not writable
     */
    public static FileLedger open(Path directory) throws IOException {
        Closer resources = Closer.create();
        try {
            return new FileLedger(directory.toAbsolutePath(), resources);
        } catch (IOException | RuntimeException e) {
            resources.close();
            throw e;
        }
    }

    private static RandomAccessFile openFile(Path path, Closer resources) throws IOException {
        if (!Files.exists(path)) {
            new DurableFile(path).replace(new byte[0]);
        }
        return resources.register(new RandomAccessFile(path.toFile(), "rw"));
    }

    private void recover() throws IOException {
        long entries = index.length() / ENTRY_BYTES;
        height = Math.max(0, entries - BATCH);
        while (height < entries && findEntry(height).isPresent()) {
            height++;
        }
        end = height == 0 ? 0 : entry(height - 1).end();
        if (data.length() < end) {
            throw damage("the file of blocks has " + data.length() + " of " + end + " bytes");
        }
        if (data.length() > end) {
            log.warn(
                    "Discarding blocks whose append has not finished: directory={} height={} bytes={}",
                    directory,
                    height,
                    data.length() - end);
        }
        discardUnfinished();
    }

    private void discardUnfinished() throws IOException {
        index.setLength(height * ENTRY_BYTES);
        index.getFD().sync();
        data.setLength(end);
    }

    @Override
    public synchronized long height() {
        return height;
    }

    @Override
    public synchronized void append(List<UnvalidatedBlock> blocks) throws IOException {
        if (data.length() > end) {
            discardUnfinished();
        }
        for (List<UnvalidatedBlock> batch : Lists.partition(blocks, BATCH)) {
            write(batch);
        }
    }

    private void write(List<UnvalidatedBlock> batch) throws IOException {
        ByteBuffer entries = ByteBuffer.allocate(batch.size() * ENTRY_BYTES);
        long next = height;
        data.seek(end);
        for (UnvalidatedBlock block : batch) {
            if (block.number() != next) {
                throw new IllegalArgumentException(block + " is out of order: the next block is " + next);
            }
            byte[] bytes = block.toByteArray();
            entries.put(new Entry(data.getFilePointer(), bytes.length, crc(ByteBuffer.wrap(bytes))).encode());
            data.write(bytes);
            next++;
        }
        data.getFD().sync();
        index.seek(height * ENTRY_BYTES);
        index.write(entries.array());
        index.getFD().sync();
        end = data.getFilePointer();
        height = next;
    }

    @Override
    public synchronized ByteString read(long number) throws IOException {
        Entry entry = entry(Objects.checkIndex(number, height));
        byte[] bytes = new byte[entry.length()];
        data.seek(entry.offset());
        data.readFully(bytes);
        if (crc(ByteBuffer.wrap(bytes)) != entry.checksum()) {
            throw damage("block " + number + " has a wrong checksum");
        }
        return UnsafeByteOperations.unsafeWrap(bytes);
    }

    private Entry entry(long number) throws IOException {
        return findEntry(number)
                .orElseThrow(() -> damage("the index entry of block " + number + " has a wrong checksum"));
    }

    private Optional<Entry> findEntry(long number) throws IOException {
        byte[] bytes = new byte[ENTRY_BYTES];
        index.seek(number * ENTRY_BYTES);
        index.readFully(bytes);
        ByteBuffer fields = ByteBuffer.wrap(bytes);
        return Optional.of(new Entry(fields.getLong(), fields.getInt(), fields.getInt()))
                .filter(entry -> Arrays.equals(entry.encode(), bytes));
    }

    private static int crc(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    private IOException damage(String what) {
        return new IOException("the ledger in " + directory + " is damaged: " + what
                + ". Restore a copy, or use an empty directory to fetch the blocks again");
    }

    @Override
    public synchronized void close() throws IOException {
        resources.close();
    }
}
