package dev.grapevine.ledger.state;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.Version;

/**
 * The position of a transaction in the chain. It is also the version of each key that the transaction writes.
 *
 * @param block the block number, which is unsigned
 * @param transaction the index in the block, from 0
 */
@PublicApi
public record Height(long block, long transaction) implements Comparable<Height> {
    /** Most bytes that {@link #toBytes} gives. */
    private static final int MAX_SIZE = 2 * (1 + Long.BYTES);

    /** Returns the position of a block's first transaction. */
    public static Height ofBlock(long number) {
        return new Height(number, 0);
    }

    /** Returns the next position in the same block. */
    public Height next() {
        return new Height(block, transaction + 1);
    }

    /**
     * Returns Fabric's encoding, which sorts as the positions do. Each number is written as its length and its bytes,
     * without leading zeros.
     */
    public ByteString toBytes() {
        byte[] bytes = new byte[MAX_SIZE];
        int end = write(transaction, bytes, write(block, bytes, 0));
        return ByteString.copyFrom(bytes, 0, end);
    }

    /** Returns the position as the version of a key in a read set. */
    @Internal
    public Version toMessage() {
        return Version.newBuilder().setBlockNum(block).setTxNum(transaction).build();
    }

    private static int write(long number, byte[] target, int at) {
        int size = (Long.SIZE - Long.numberOfLeadingZeros(number) + 7) / Byte.SIZE;
        target[at] = (byte) size;
        for (int index = 0; index < size; index++) {
            target[at + size - index] = (byte) (number >>> (Byte.SIZE * index));
        }
        return at + 1 + size;
    }

    /**
     * Reads what {@link #toBytes} has written.
     *
     * @throws IllegalArgumentException if it is anything else
     */
    public static Height parse(ByteString bytes) {
        int middle = end(bytes, 0);
        if (end(bytes, middle) != bytes.size()) {
            throw new IllegalArgumentException("bytes follow the version");
        }
        return new Height(number(bytes, 0), number(bytes, middle));
    }

    private static int end(ByteString bytes, int start) {
        int end = start < bytes.size() ? start + 1 + bytes.byteAt(start) : Integer.MAX_VALUE;
        if (end <= start || end > bytes.size() || end - start > 1 + Long.BYTES) {
            throw new IllegalArgumentException("not a version of two numbers");
        }
        return end;
    }

    private static long number(ByteString bytes, int start) {
        long number = 0;
        for (int index = start + 1; index <= start + bytes.byteAt(start); index++) {
            number = (number << Byte.SIZE) | (bytes.byteAt(index) & 0xff);
        }
        return number;
    }

    /**
     * Reads what {@link #toString} has written, such as {@code 17:0}.
     *
     * @throws IllegalArgumentException if it is anything else
     */
    public static Height parse(String text) {
        int middle = text.indexOf(':');
        if (middle < 0) {
            throw new IllegalArgumentException("'" + text + "' is not a block and a position in it, such as 17:0");
        }
        return new Height(
                Long.parseUnsignedLong(text.substring(0, middle)), Long.parseUnsignedLong(text.substring(middle + 1)));
    }

    @Override
    public int compareTo(Height other) {
        int blocks = Long.compareUnsigned(block, other.block);
        return blocks == 0 ? Long.compareUnsigned(transaction, other.transaction) : blocks;
    }

    /** Returns the block number and the index in decimal, such as {@code 17:0}. */
    @Override
    public String toString() {
        return Long.toUnsignedString(block) + ":" + Long.toUnsignedString(transaction);
    }
}
