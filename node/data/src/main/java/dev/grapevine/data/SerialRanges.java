package dev.grapevine.data;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import java.io.IOException;
import java.util.Arrays;

/**
 * A growing set of numbers that are not negative, held as ranges. Its encoding has two varints for each range: the distance from the end
 * of the previous range, and the length.
 */
final class SerialRanges {
    /** No run makes more writes. The limit keeps most numbers free, whatever a member claims. */
    private static final long LONGEST = 1L << 40;

    private final int maxBytes;

    /** The first number of each range and the number after its last, ascending. */
    private long[] bounds = new long[2];

    private int count;
    private int bytes;

    SerialRanges(int maxBytes) {
        this.maxBytes = maxBytes;
    }

    boolean isHalfFull() {
        return bytes > maxBytes / 2;
    }

    boolean contains(long number) {
        return countUpTo(number) % 2 == 1;
    }

    private int countUpTo(long number) {
        int found = Arrays.binarySearch(bounds, 0, count, number);
        return found < 0 ? -found - 1 : found + 1;
    }

    /** Adds the numbers from {@code first} to before {@code end} if there is room, and returns whether the set has grown. */
    boolean add(long first, long end) {
        int from = countUpTo(first - 1) / 2 * 2;
        int to = (countUpTo(end) + 1) / 2 * 2;
        long low = from < to ? Math.min(first, bounds[from]) : first;
        long high = from < to ? Math.max(end, bounds[to - 1]) : end;
        int size =
                bytes + sizeOf(low - before(from)) + sizeOf(high - low) + (to < count ? sizeOf(bounds[to] - high) : 0);
        for (int place = from; place < Math.min(to + 1, count); place++) {
            size -= sizeOf(bounds[place] - before(place));
        }
        boolean isKnown = to == from + 2 && low == bounds[from] && high == bounds[from + 1];
        if (isKnown || size > maxBytes || high - low > LONGEST) {
            return false;
        }
        if (count == bounds.length) {
            bounds = Arrays.copyOf(bounds, 2 * count);
        }
        System.arraycopy(bounds, to, bounds, from + 2, count - to);
        bounds[from] = low;
        bounds[from + 1] = high;
        count += from + 2 - to;
        bytes = size;
        return true;
    }

    private long before(int place) {
        return place == 0 ? 0 : bounds[place - 1];
    }

    private static int sizeOf(long distance) {
        return CodedOutputStream.computeUInt64SizeNoTag(distance);
    }

    /** Adds encoded ranges up to the first malformed one, and returns whether the set has grown. */
    boolean addAll(ByteString encoded) {
        CodedInputStream input = encoded.newCodedInput();
        boolean grown = false;
        try {
            long previous = 0;
            while (!input.isAtEnd()) {
                long first = previous + input.readUInt64();
                long end = first + input.readUInt64();
                if (first < previous || end <= first) {
                    break;
                }
                grown |= add(first, end);
                previous = end;
            }
            return grown;
        } catch (IOException e) {
            return grown;
        }
    }

    /** Returns whether one encoded set has all numbers of another. */
    static boolean covers(ByteString one, ByteString other) {
        SerialRanges ranges = new SerialRanges(Integer.MAX_VALUE);
        ranges.addAll(one);
        return !ranges.addAll(other);
    }

    ByteString encode() {
        byte[] encoded = new byte[bytes];
        CodedOutputStream output = CodedOutputStream.newInstance(encoded);
        try {
            for (int place = 0; place < count; place++) {
                output.writeUInt64NoTag(bounds[place] - before(place));
            }
        } catch (IOException e) {
            throw new IllegalStateException("the size of the ranges was miscounted", e);
        }
        return UnsafeByteOperations.unsafeWrap(encoded);
    }
}
