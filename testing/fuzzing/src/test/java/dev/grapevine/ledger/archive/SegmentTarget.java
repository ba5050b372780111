package dev.grapevine.ledger.archive;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.fuzzing.Target;
import dev.grapevine.ledger.blockstore.BlockMemory;
import dev.grapevine.ledger.chain.MemoryShortException;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.proto.compression.CompressedBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;

/** A segment of one block, with a fitting name and checksum. The input has two numbers that falsify the sizes in the index, and the stored block. */
public final class SegmentTarget {
    private static final int SIZES = 2 * Integer.BYTES;

    private SegmentTarget() {}

    public static Target of(Block block) throws IOException {
        Path root = Target.directory();
        Files.createDirectories(root.resolve("lab").resolve(Segment.directoryOf(0)));
        ByteString truthful = ByteString.copyFrom(new byte[SIZES]);
        List<ByteString> seeds = List.of(
                truthful.concat(block.toByteString()),
                truthful.concat(ByteString.copyFrom(CompressedBytes.compressIfSmaller(block.toByteArray()))),
                ByteString.fromHex("7000000070000000").concat(block.toByteString()));
        return Target.refusing(seeds, input -> {
            if (input.size() >= SIZES) {
                read(root, input.asReadOnlyByteBuffer(), input.substring(SIZES));
            }
        });
    }

    private static void read(Path root, ByteBuffer errors, ByteString stored) throws IOException {
        SegmentIndex.Item item =
                SegmentIndex.Item.of(stored, CompressedBytes.expandedSize(stored.asReadOnlyByteBuffer()));
        SegmentIndex index = new SegmentIndex(List.of(new SegmentIndex.Item(
                item.storedSize() + errors.getInt(), item.expandedSize() + errors.getInt(), item.checksum())));
        Path file = Files.write(
                root.resolve("lab").resolve(index.segment(0).path()),
                index.toBytes().concat(stored).toByteArray());
        try {
            new BlockArchive(new DirectoryStore(root), "lab")
                    .read(0, 0, Long.MAX_VALUE, BlockMemory.CLIENT, (number, block) -> BlockHash.ofData(block));
        } catch (ReadRefusedException | MemoryShortException tooLarge) {
            // The memory budget refuses the size in the index before anything is allocated.
        } finally {
            Files.delete(file);
        }
    }
}
