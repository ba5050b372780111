package dev.grapevine.gossipservice;

import com.google.common.collect.Lists;
import com.google.common.io.Closer;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.node.storage.FolderLock;
import dev.grapevine.proto.api.PublicApi;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * Keeps the blocks of one channel in a directory, and survives a crash or a power cut at any moment. This class is thread-safe.
 *
 * <p>A damaged index is rebuilt, and a {@link GossipService} fetches a damaged block again from other peers. The directory
 * may be copied while it is in use.
 *
 * <p>If the chain file ends with damaged blocks, the ledger opens at the last intact block, and the service fetches the rest. If the index is
 * lost too, that can be all blocks of the last append.
 *
 * <p>If an {@code append} fails in its sync, its blocks do not count. Repeat the {@code append}, or open the ledger
 * again.
 */
@PublicApi
public final class FileLedger implements BlockLedger, Closeable {
    private static final FolderFormat FORMAT = new FolderFormat(2);

    private final Closer resources;
    private final BlockLog stored;

    private FileLedger(Path directory, Closer resources) throws IOException {
        this.resources = resources;
        if (FileLookup.exists(directory.resolve("incarnation"))) {
            throw new IOException(directory + " is the storage directory of a node; give the ledger its own");
        }
        PrivateFiles.createFolder(directory);
        FolderLock lock = FolderLock.tryTake(directory, FORMAT)
                .orElseThrow(() ->
                        new IOException(directory + " is in use; give each channel of each member its own directory"));
        resources.<Closeable>register(lock::close);
        FormatOneMigration.run(directory, lock);
        lock.claim();
        this.stored = BlockLog.open(directory, resources);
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

    @Override
    public synchronized long height() {
        return stored.height();
    }

    @Override
    public synchronized void append(List<UnvalidatedBlock> blocks) throws IOException {
        long next = height();
        for (UnvalidatedBlock block : blocks) {
            if (block.number() != next) {
                throw new IllegalArgumentException(block + " is out of order: the next block is " + next);
            }
            next++;
        }
        // The view serialises one block at a time.
        stored.append(Lists.transform(blocks, UnvalidatedBlock::toByteArray));
    }

    @Override
    public synchronized ByteString read(long number) throws IOException {
        return UnsafeByteOperations.unsafeWrap(stored.read(Objects.checkIndex(number, height())));
    }

    /**
     * Durably replaces the stored block of the same number if that is damaged, and otherwise does nothing. The new block
     * is not verified, so take it from a trusted source.
     */
    public synchronized void repair(UnvalidatedBlock block) throws IOException {
        stored.repair(Objects.checkIndex(block.number(), height()), block.toByteArray());
    }

    @Override
    public synchronized void close() throws IOException {
        resources.close();
    }
}
