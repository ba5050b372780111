package dev.grapevine.ledger.archive;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.proto.api.OperationRefusedException;
import dev.grapevine.proto.compression.CompressedBytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.Block;

/** A segment on its way into a store. Its blocks are read from the ledger again for each use, so it needs neither memory nor a temporary file. */
public final class NewSegment implements ObjectStore.Content {
    /** A segment ends with the block that reaches this size. */
    private static final long FULL_BYTES = 64L << 20;

    private final BlockStore ledger;
    private final SegmentIndex index;
    private final Segment segment;

    private NewSegment(BlockStore ledger, SegmentIndex index, long first) {
        this.ledger = ledger;
        this.index = index;
        this.segment = index.segment(first);
    }

    /**
     * Takes as many blocks from {@code first} on as a segment can have, but none from {@code end} on.
     *
     * @throws IOException if one of them is damaged
     */
    public static NewSegment of(BlockStore ledger, long first, long end) throws IOException {
        List<SegmentIndex.Item> items = new ArrayList<>();
        long bytes = 0;
        for (long number = first; number < Math.min(end, Segment.endOfGroup(first)) && bytes < FULL_BYTES; number++) {
            ByteString served = read(ledger, number);
            Block block = ledger.parse(number, served);
            if (!block.getHeader().getDataHash().equals(BlockHash.ofData(block))) {
                throw new IOException(
                        "block " + number + " is damaged: its data does not match the hash in its header");
            }
            ByteString stored = compress(served);
            items.add(SegmentIndex.Item.of(stored, served.size()));
            bytes += stored.size();
        }
        return new NewSegment(ledger, new SegmentIndex(items), first);
    }

    private static ByteString read(BlockStore ledger, long number) {
        // The upload of a cancelled pruning may go on after the next pruning.
        return ledger.block(number)
                .orElseThrow(() -> number < ledger.base().height()
                        ? new OperationRefusedException("block " + number + " has been pruned meanwhile")
                        : ledger.damaged("block " + number + " is missing", null));
    }

    private static ByteString compress(ByteString block) {
        return CompressedBytes.isEligible(block.size())
                ? UnsafeByteOperations.unsafeWrap(CompressedBytes.compressIfSmaller(block.toByteArray()))
                : block;
    }

    /** Returns the number of the first block after this segment. */
    public long end() {
        return segment.last() + 1;
    }

    Segment segment() {
        return segment;
    }

    @Override
    public long size() {
        return index.offset(segment.blocks());
    }

    @Override
    public InputStream open() {
        Iterator<InputStream> blocks = LongStream.range(segment.first(), end())
                .mapToObj(number -> compress(read(ledger, number)).newInput())
                .iterator();
        return new SequenceInputStream(
                index.toBytes().newInput(), new SequenceInputStream(Iterators.asEnumeration(blocks)));
    }
}
