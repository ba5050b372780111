package dev.grapevine.ledger.prune;

import dev.grapevine.base.Printable;
import dev.grapevine.ledger.archive.ArchiveBinding;
import dev.grapevine.ledger.archive.BlockArchive;
import dev.grapevine.ledger.archive.BlockRemains;
import dev.grapevine.ledger.archive.ForeignBlockException;
import dev.grapevine.ledger.archive.NewSegment;
import dev.grapevine.ledger.archive.ServedBlocks;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.proto.Progress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Makes sure that an archive has the blocks of one pruning. Another peer may have written them already.
 *
 * <p>A cancellation or a shutdown does not wait for an upload.
 */
final class Archiving {

    private final BlockArchive archive;
    private final BlockStore store;
    private final Optional<ServedBlocks> served;

    /** The end of the last segment that this pruning has written. */
    private long written;

    private Archiving(BlockArchive archive, BlockStore store, Optional<ServedBlocks> served) {
        this.archive = archive;
        this.store = store;
        this.served = served;
    }

    /** Uses an archive that an administrator has named for one pruning. The peer does not serve its blocks. */
    static Archiving once(BlockArchive archive, BlockStore store) {
        return new Archiving(archive, store, Optional.empty());
    }

    /** Uses the peer's configured archive, if it has one. */
    static Optional<Archiving> configured(ServedBlocks served, BlockStore store) {
        return served.archive().map(archive -> new Archiving(archive, store, Optional.of(served)));
    }

    BlockArchive archive() {
        return archive;
    }

    boolean isServed() {
        return served.isPresent();
    }

    private static IOException foreign(ForeignBlockException cause) {
        return new IOException(cause.getMessage() + "; use another archive", cause);
    }

    /**
     * Returns once an intact copy of each block has been read from the archive. A segment is written where there is none.
     *
     * @param own the remains of the consecutive blocks from {@code first} on
     * @param horizon a new segment may also take the blocks up to this one, which keeps segments large
     */
    void keep(long first, List<BlockRemains> own, long horizon, Headroom room, Progress progress) throws IOException {
        if (served.isEmpty()) {
            copy(first, own, horizon, room);
            return;
        }
        ArchiveBinding binding = served.get().binding();
        try {
            binding.await(
                    () -> {
                        copy(first, own, horizon, room);
                        return true;
                    },
                    progress);
        } catch (IOException e) {
            served.get().reportWrite(Optional.of(Printable.reason(e)));
            throw e;
        }
        // The copies may have gone to a volume that has taken the archive's place meanwhile.
        binding.review(progress);
        store.conditions().require(Operation.PRUNE);
    }

    private void copy(long first, List<BlockRemains> own, long horizon, Headroom room) throws IOException {
        long end = first + own.size();
        BlockArchive.Sink check = (number, block) ->
                BlockRemains.restore(store, number, block, Optional.of(own.get((int) (number - first))));
        for (long next = first; next < end; ) {
            try {
                next += archive.read(next, end - 1, Long.MAX_VALUE, BlockMemory.LEDGER, check);
            } catch (ForeignBlockException e) {
                throw foreign(e);
            } catch (IOException e) {
                if (next < written) {
                    throw new IOException(
                            "block " + next + " cannot be read back from the archive, so it is not pruned: "
                                    + Printable.reason(e),
                            e);
                }
                NewSegment segment = NewSegment.of(store, next, Math.max(end, horizon));
                room.requireForSegment(segment.size());
                archive.add(segment);
                written = segment.end();
            }
        }
    }

    /** Ends a pruning that has succeeded. */
    void succeeded() {
        served.ifPresent(blocks -> blocks.reportWrite(Optional.empty()));
    }
}
