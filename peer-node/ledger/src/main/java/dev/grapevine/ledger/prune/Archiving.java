package dev.grapevine.ledger.prune;

import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.archive.ArchiveExtent;
import dev.grapevine.ledger.archive.BlockArchive;
import dev.grapevine.ledger.archive.BlockRemains;
import dev.grapevine.ledger.archive.ForeignBlockException;
import dev.grapevine.ledger.archive.NewSegment;
import dev.grapevine.ledger.archive.ServedBlocks;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.proto.Printable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Makes sure that an archive has the blocks of one pruning. Another peer may have written them already. */
final class Archiving {
    private static final String OR_GIVE_UP = ", or prune once without an archive to give up the archived blocks";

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

    /** Returns whether the ledger knows which of its pruned blocks this archive has. */
    boolean isSurveyed() {
        return served.flatMap(ServedBlocks::extent)
                .filter(extent -> extent.location().equals(archive.location()))
                .isPresent();
    }

    /**
     * Checks that the archive can continue with the ledger's first block. The peer then serves the blocks that a new archive already has.
     *
     * @throws IOException if the archive fails, holds another chain, or would have a gap
     */
    void begin() throws IOException {
        reporting(() -> {
            long first = store.base().height();
            boolean hasPrevious = first > 0 && archive.startOfRun(first - 1, first) < first;
            if (isSurveyed()) {
                // A volume that is not mounted looks like an empty archive.
                if (!hasPrevious && served.orElseThrow().first() < first) {
                    throw gap(first, "mount or restore it" + OR_GIVE_UP);
                }
                return;
            }
            // The peers that share an archive have yet to prune the blocks just before another peer's snapshot.
            boolean mayLeaveGap = first == 0 || (isServed() && store.historyStart() == first);
            if (hasPrevious) {
                requireOwnChain(first - 1);
            } else if (!mayLeaveGap && (archive.newestBelow(first).isPresent() || archive.startOfRun(0, 1) == 0)) {
                throw gap(first, "use another archive");
            }
            if (served.isPresent()) {
                survey(served.get(), first);
            }
        });
    }

    /** A misspelt location or an unfinished copy must not make the peer forget blocks that it has served. */
    private void survey(ServedBlocks blocks, long first) throws IOException {
        long start = archive.startOfRun(Math.min(store.historyStart(), blocks.first()), first);
        if (start > blocks.first()) {
            String former = blocks.extent().orElseThrow().location();
            throw gap(start, "correct the setting, or copy it from " + former + OR_GIVE_UP);
        }
        blocks.record(new ArchiveExtent(start, archive.location()));
    }

    private IOException gap(long first, String remedy) {
        return new IOException("the archive " + archive.location() + " lacks block " + (first - 1)
                + ", which is no longer here; " + remedy);
    }

    private void requireOwnChain(long number) throws IOException {
        try {
            archive.read(number, number, 0, BlockMemory.LEDGER, (same, block) -> {
                if (!BlockHash.ofHeader(block.getHeader()).equals(store.base().currentHash())) {
                    throw new ForeignBlockException("block " + number + " is not a block of this chain");
                }
            });
        } catch (ForeignBlockException e) {
            throw foreign(e);
        }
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
    void keep(long first, List<BlockRemains> own, long horizon, Headroom room) throws IOException {
        reporting(() -> {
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
        });
    }

    private interface Step {
        void run() throws IOException;
    }

    private void reporting(Step step) throws IOException {
        try {
            step.run();
        } catch (IOException e) {
            served.ifPresent(blocks -> blocks.reportWrite(Optional.of(Printable.reason(e))));
            throw e;
        }
    }

    /** Ends a pruning or a survey that has succeeded. */
    void succeeded() {
        served.ifPresent(blocks -> blocks.reportWrite(Optional.empty()));
    }
}
