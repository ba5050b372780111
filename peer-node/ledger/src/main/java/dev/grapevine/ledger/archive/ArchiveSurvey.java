package dev.grapevine.ledger.archive;

import dev.grapevine.base.Printable;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.ChainInfo;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.Table;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds out from an archive's listings which blocks it can give back. It reads no block, so it does not find changed bytes. A segment's right size
 * follows from its index, and the ledger caches it, so a later survey takes one request for each group. A failure of the store is never taken
 * for a missing block.
 */
public final class ArchiveSurvey {
    private final BlockArchive archive;
    private final Optional<BlockStore> cache;

    /**
     * The consecutive blocks that a survey has found.
     *
     * @param gap says why the block before them cannot be had; empty if the survey has found all that it looked for
     */
    record Extent(long first, Optional<String> gap) {}

    /** A segment can give back its blocks below {@code end}, and lacks any others for this reason. */
    private record UsablePart(long end, String fault) {}

    ArchiveSurvey(BlockArchive archive, Optional<BlockStore> cache) {
        this.archive = archive;
        this.cache = cache;
    }

    /** Says why the configured archive cannot supply the blocks that a note promises before the ledger's base. It reads nothing from the ledger, which may be damaged. */
    public static Optional<String> obstacle(Optional<BlockArchive> configured, ArchiveNote note, ChainInfo base) {
        long end = base.height();
        if (note.first() >= end) {
            return Optional.empty();
        }
        if (configured.isEmpty()) {
            return Optional.of("this command has no archive, and the ledger is bound to " + note.location());
        }
        try {
            Optional<String> gap = new ArchiveSurvey(configured.get(), Optional.empty())
                    .back(end, note.first())
                    .gap();
            if (gap.isEmpty()) {
                configured.get().read(end - 1, end - 1, 0, BlockMemory.LEDGER, (number, block) -> {
                    if (!BlockHash.ofHeader(block.getHeader()).equals(base.currentHash())) {
                        throw new ForeignBlockException("block " + number + " is not a block of this chain");
                    }
                });
            }
            return gap;
        } catch (IOException e) {
            return Optional.of(unreachable(configured.get(), e));
        }
    }

    static String unreachable(BlockArchive archive, IOException failure) {
        return "the archive " + archive.location() + " cannot be used: " + Printable.reason(failure);
    }

    /** Goes back from the block before {@code end} to the first gap, or to {@code lowest}. */
    Extent back(long end, long lowest) throws IOException {
        long start = end;
        while (start > lowest) {
            long goal = Math.max(lowest, Segment.endOfGroup(start - 1) - Segment.GROUP);
            Extent found = inGroup(start, goal);
            if (found.gap().isPresent()) {
                return found;
            }
            start = goal;
        }
        return new Extent(start, Optional.empty());
    }

    private Extent inGroup(long end, long goal) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the check of the archive was interrupted");
        }
        Map<Segment, ObjectStore.Listed> listing = archive.listing(goal);
        Map<Segment, UsablePart> examined = new HashMap<>();
        for (long start = end; start > goal; ) {
            long wanted = start - 1;
            String fault = "";
            for (Map.Entry<Segment, ObjectStore.Listed> listed : listing.entrySet()) {
                Segment segment = listed.getKey();
                if (start > wanted && segment.has(wanted)) {
                    UsablePart known = examined.get(segment);
                    UsablePart part = known != null ? known : examine(segment, listed.getValue());
                    examined.put(segment, part);
                    start = wanted < part.end() ? segment.first() : start;
                    fault = " (" + segment.path() + ": " + part.fault() + ")";
                }
            }
            if (start > wanted
                    && archive.store().size(archive.nameOfFile(wanted)).orElse(0) == 0) {
                return new Extent(
                        start, Optional.of("the archive " + archive.location() + " lacks block " + wanted + fault));
            }
            start = Math.min(start, wanted);
        }
        return new Extent(goal, Optional.empty());
    }

    private UsablePart examine(Segment segment, ObjectStore.Listed listed) throws IOException {
        byte[] key = ("archived-segment/" + segment.path()).getBytes(StandardCharsets.UTF_8);
        long size = listed.size() >= 0
                ? listed.size()
                : archive.store().size(archive.nameOf(segment)).orElse(0);
        Optional<Long> rightSize =
                cache.flatMap(ledger -> ledger.get(Table.NOTES, key)).map(Keys::number);
        if (!listed.isCold() && rightSize.equals(Optional.of(size))) {
            return new UsablePart(segment.last() + 1, "");
        }
        byte[] beginning;
        try (InputStream bytes = archive.openIndex(segment)) {
            beginning = bytes.readNBytes(SegmentIndex.sizeFor(segment.blocks()));
        } catch (IOException e) {
            // A cold object can be read for some days after a restore, so only the attempt tells.
            if (listed.isCold()) {
                return new UsablePart(segment.first(), "it is in a storage class that needs a restore");
            }
            throw e;
        }
        SegmentIndex index;
        try {
            index = SegmentIndex.read(segment, new ByteArrayInputStream(beginning));
        } catch (IOException e) {
            return new UsablePart(segment.first(), Printable.reason(e));
        }
        long whole = index.offset(segment.blocks());
        cache.filter(ledger -> rightSize.isEmpty() && !ledger.conditions().has(Condition.UNWRITABLE))
                .ifPresent(ledger ->
                        ledger.write((open, batch) -> batch.put(open.of(Table.NOTES), key, Keys.number(whole))));
        int blocks = segment.blocks();
        while (blocks > 0 && index.offset(blocks) > size) {
            blocks--;
        }
        return new UsablePart(segment.first() + blocks, "it has only " + size + " of its " + whole + " bytes");
    }
}
