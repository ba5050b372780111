package dev.grapevine.ledger.prune;

import dev.grapevine.base.files.FileLookup;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.rocks.Footprint;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.proto.admin.PruneResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Decides whether the disk has room for the next step of a pruning, and for the commits that go on meanwhile.
 *
 * <p>With less than 2 GiB free, a pruning frees one file at a time. It stops if even the writes for one file would not
 * fit.
 */
final class Headroom {
    /** Measures a real disk. */
    static final ToLongFunction<Path> DISK = Footprint::freeBytes;

    private static final long MIB = 1 << 20;

    /** With this much free space, no flush or compaction of one step can fill the disk. */
    private static final long AMPLE = 2048 * MIB;

    /** This much stays free for commits while the pruning copies data. */
    private static final long RESERVE = 16 * MIB;

    /** This much is enough for a step that copies nothing. */
    private static final long MINIMUM = MIB / 4;

    /** Blocks that free this many times the bytes that are copied out of them may use a part of the reserve. */
    private static final int WORTHWHILE = 8;

    private final BlockStore store;
    private final Chain chain;
    private final Footprint footprint;
    private final Path directory;
    private final Optional<Path> archive;
    private final boolean isArchiveOnSameDisk;
    private final ToLongFunction<Path> disk;

    /** @param disk returns the free bytes in a directory */
    Headroom(BlockStore store, Chain chain, Optional<Path> archive, ToLongFunction<Path> disk) throws IOException {
        this.store = store;
        this.chain = chain;
        this.footprint = new Footprint(store);
        this.directory = footprint.directory();
        this.archive = archive.map(Headroom::existingPart);
        this.isArchiveOnSameDisk =
                archive.isPresent() && device(this.archive.orElseThrow()).equals(device(directory));
        this.disk = disk;
    }

    /** The first segment creates the archive's directory. */
    private static Path existingPart(Path path) {
        Path parent = path.getParent();
        return parent == null || FileLookup.existsUnchecked(path) ? path : existingPart(parent);
    }

    /** Two mounts of one file system, such as two volumes of a container, are different file stores on the same device. */
    private static Object device(Path path) throws IOException {
        return path.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? Files.getAttribute(path, "unix:dev")
                : Files.getFileStore(path);
    }

    boolean isAmple() {
        return disk.applyAsLong(directory) >= AMPLE;
    }

    /** Whether there is room for a copy that replaces its original at once. */
    boolean fits(long bytes) {
        return disk.applyAsLong(directory) >= withReserve(bytes);
    }

    private static long withReserve(long bytes) {
        return bytes + Math.min(bytes, RESERVE) + MINIMUM;
    }

    /** Whether there is room for a flush, which skips the blocks below a number. */
    boolean fitsFlush(long first) {
        return isAmple() || fits(ofFlush(first));
    }

    private long ofFlush(long first) {
        long unflushed = footprint.unflushed(Table.BLOCKS);
        long kept = 0;
        for (long number = chain.height() - 1; number >= first && kept < unflushed; number--) {
            kept += store.storedSize(number);
        }
        return footprint.ofFlush() - Math.max(0, unflushed - kept);
    }

    void requireForFlush(long first) throws IOException {
        require(directory, withReserve(ofFlush(first)), "to flush the newest blocks before it can free the old ones");
    }

    /**
     * Fails unless these blocks can be removed before any of their space is freed.
     *
     * @param remainsBytes the size of the notes that the ledger keeps about archived blocks
     */
    void requireFor(PruneResult blocks, long remainsBytes) throws IOException {
        long history = blocks.getHistoryBytes();
        long copied = history + remainsBytes + (isArchiveOnSameDisk ? blocks.getBlockBytes() : 0);
        // The history goes through the WAL into tables. Much of it sets off flushes and compactions.
        long rewritten = history > MIB ? history + footprint.ofFlush() + footprint.ofCompaction(Table.HISTORY) : 0;
        boolean isWorthwhile = copied * WORTHWHILE <= blocks.getBlockBytes();
        require(
                directory,
                isWorthwhile ? withReserve(copied + rewritten) : copied + rewritten + RESERVE,
                isArchiveOnSameDisk
                        ? "because the archive is on the ledger's disk, where it takes as much space as the blocks"
                        : history >= remainsBytes
                                ? "to copy large values from the blocks into the history of keys"
                                : "to keep the signatures of the archived blocks");
    }

    /** Fails if the writes of a slice no longer fit, as when another process has taken the space. */
    void requireForSlice(long bytes) throws IOException {
        require(directory, withReserve(bytes), "for its own writes");
    }

    /** Fails if the archive's disk is too full for a segment. */
    void requireForSegment(long bytes) throws IOException {
        if (archive.isPresent()) {
            require(archive.get(), bytes + RESERVE / 2, "for the archive");
        }
    }

    private void require(Path where, long needed, String purpose) throws IOException {
        long free = disk.applyAsLong(where);
        if (free < needed) {
            throw new IOException("No space left on device: the pruning needs " + (needed + MIB - 1) / MIB + " MiB in "
                    + where + " " + purpose + ", and " + free / MIB + " MiB are free. The ledger begins with block "
                    + chain.first() + "; free some space and prune again");
        }
    }
}
