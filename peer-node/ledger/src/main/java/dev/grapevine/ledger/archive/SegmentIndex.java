package dev.grapevine.ledger.archive;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.compression.CompressedBytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The beginning of a segment: {@link #MAGIC}, and for each block its stored size, its expanded size and the CRC-32C of its stored bytes, in four
 * bytes each. The blocks follow without gaps, each in the form of {@link CompressedBytes}.
 */
record SegmentIndex(List<Item> items) {
    private static final ByteString MAGIC = ByteString.copyFromUtf8("GVBLOCK1");
    private static final int ITEM_BYTES = 3 * Integer.BYTES;
    private static final int DIGEST_BYTES = 8;

    /** Describes one block. */
    record Item(int storedSize, int expandedSize, int checksum) {
        static Item of(ByteString stored, int expandedSize) {
            CRC32C checksum = new CRC32C();
            stored.asReadOnlyByteBufferList().forEach(checksum::update);
            return new Item(stored.size(), expandedSize, (int) checksum.getValue());
        }
    }

    /** Returns the size of the index of so many blocks. */
    static int sizeFor(int blocks) {
        return MAGIC.size() + blocks * ITEM_BYTES;
    }

    /** Reads the index of a segment, and checks it against the segment's name. */
    static SegmentIndex read(Segment segment, InputStream object) throws IOException {
        ByteString bytes = ByteString.copyFrom(object.readNBytes(sizeFor(segment.blocks())));
        if (bytes.size() < sizeFor(segment.blocks())
                || !bytes.startsWith(MAGIC)
                || !digestOf(bytes).equals(segment.digest())) {
            throw new IOException("its index is damaged");
        }
        ByteBuffer numbers = bytes.substring(MAGIC.size()).asReadOnlyByteBuffer();
        List<Item> items = new ArrayList<>();
        while (numbers.hasRemaining()) {
            Item item = new Item(numbers.getInt(), numbers.getInt(), numbers.getInt());
            if (item.storedSize() <= 0 || item.expandedSize() < item.storedSize()) {
                throw new IOException("its index has an impossible size");
            }
            items.add(item);
        }
        return new SegmentIndex(items);
    }

    private static String digestOf(ByteString index) {
        return Hex.of(Sha256.of(index).substring(0, DIGEST_BYTES));
    }

    ByteString toBytes() {
        ByteBuffer bytes = ByteBuffer.allocate(sizeFor(items.size())).put(MAGIC.asReadOnlyByteBuffer());
        items.forEach(item ->
                bytes.putInt(item.storedSize()).putInt(item.expandedSize()).putInt(item.checksum()));
        return ByteString.copyFrom(bytes.flip());
    }

    /** Returns the segment that begins with a block and has this index. */
    Segment segment(long first) {
        return new Segment(first, first + items.size() - 1, digestOf(toBytes()));
    }

    /** Returns the offset of the item at a position in the index. The position after the last gives the segment's size. */
    long offset(int position) {
        return sizeFor(items.size())
                + items.subList(0, position).stream()
                        .mapToLong(Item::storedSize)
                        .sum();
    }
}
