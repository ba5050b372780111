package dev.grapevine.data.repair;

import dev.grapevine.proto.extension.DataDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A digest of the names that a peer has and that begin with certain bits, in {@value #PARTS} hashes: one for each part that the next bits
 * make. Whoever compares two of them sees in which parts two peers have different entries.
 *
 * <p>A hash is the product of (salt - name) modulo a prime. With a new random salt each time nobody can prepare entries that hide the lack
 * of another's, as he could if names were combined by exclusive or.
 *
 * @param prefix the bits in which the names agree; the others are 0
 * @param length how many those are
 * @param hashes may be empty: then it asks for the receiver's
 */
public record PartDigest(long prefix, int length, long salt, List<Long> hashes) {
    public static final int PARTS = 64;

    /** Of a part without names. */
    static final long NOTHING = 1;

    private static final int BITS = 6;
    private static final int LONGEST = Long.SIZE - BITS - Long.SIZE % BITS;
    private static final long PRIME = (1L << 61) - 1;

    /** Some names by their first bits. */
    public record Part(long prefix, int length) {
        public static final Part ALL = new Part(0, 0);

        public boolean contains(long name) {
            return length == 0 || (name ^ prefix) >>> (Long.SIZE - length) == 0;
        }
    }

    public static PartDigest of(Part part, long salt, long[] names) {
        long[] hashes = new long[PARTS];
        Arrays.fill(hashes, NOTHING);
        for (long name : names) {
            if (part.contains(name)) {
                int number = number(name, part.length);
                hashes[number] = times(hashes[number], difference(salt, name));
            }
        }
        return new PartDigest(
                part.prefix, part.length, salt, Arrays.stream(hashes).boxed().toList());
    }

    /** Of some names those in each of its parts. */
    public List<List<Long>> divide(long[] names) {
        Part whole = part();
        List<List<Long>> parts = Stream.generate(() -> (List<Long>) new ArrayList<Long>())
                .limit(PARTS)
                .toList();
        for (long name : names) {
            if (whole.contains(name)) {
                parts.get(number(name, length)).add(name);
            }
        }
        return parts;
    }

    /** Whether an honest peer could have sent a digest with these numbers. */
    public static boolean isWellFormed(DataDigest digest) {
        int length = digest.getLength();
        return length >= 0
                && length <= LONGEST
                && length % BITS == 0
                && (length == 0 ? digest.getPrefix() == 0 : digest.getPrefix() << length == 0)
                && (digest.getHashesCount() == 0 || digest.getHashesCount() == PARTS);
    }

    public Part part() {
        return new Part(prefix, length);
    }

    /** The parts in which another of the same names and salt has other entries. */
    public List<Part> differing(PartDigest other) {
        List<Part> found = new ArrayList<>();
        for (int number = 0; number < PARTS; number++) {
            if (!hashes.get(number).equals(other.hashes.get(number))) {
                found.add(within(number));
            }
        }
        return found;
    }

    /** Whether there are no names in a part that {@link #differing} has found. */
    public boolean hasNothingIn(Part found) {
        return hashes.get(number(found)) == NOTHING;
    }

    /** The place among all parts of one that {@link #differing} has found. */
    public int number(Part found) {
        return number(found.prefix, length);
    }

    private Part within(int number) {
        return new Part(prefix | ((long) number << (Long.SIZE - BITS - length)), length + BITS);
    }

    private static int number(long name, int length) {
        return (int) (name << length >>> (Long.SIZE - BITS));
    }

    private static long difference(long salt, long name) {
        long difference = (salt & PRIME) - Long.remainderUnsigned(name, PRIME);
        return difference < 0 ? difference + PRIME : difference;
    }

    private static long times(long one, long other) {
        long high = Math.multiplyHigh(one, other);
        long low = one * other;
        long sum = (low & PRIME) + (low >>> 61 | high << 3);
        return sum >= PRIME ? sum - PRIME : sum;
    }
}
