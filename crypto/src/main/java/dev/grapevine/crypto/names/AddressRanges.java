package dev.grapevine.crypto.names;

import static dev.grapevine.crypto.sign.DerCursor.demand;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;
import dev.grapevine.proto.RefusedException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The IP ranges of one subtree of name constraints. Go sorts them and asks only the range that precedes an address. Before Go 1.27, that differs
 * from asking all of them where a range's address has bits set outside its mask, so the same search is made here.
 */
public final class AddressRanges {
    private static final Comparator<ByteString> ORDER = ByteString.unsignedLexicographicalComparator();
    private static final ByteString IPV4_IN_IPV6 = ByteString.fromHex("00000000000000000000ffff");

    private final List<Range> ranges = new ArrayList<>();

    private record Range(ByteString address, ByteString mask) {
        /** Go compares IPv4-mapped addresses only with each other. */
        boolean contains(ByteString other) {
            int start = address.startsWith(IPV4_IN_IPV6) ? IPV4_IN_IPV6.size() : 0;
            BigInteger difference = number(address).xor(number(other));
            return other.startsWith(IPV4_IN_IPV6) == (start > 0)
                    && difference.and(number(mask.substring(start))).signum() == 0;
        }

        Range masked() {
            byte[] first = address.toByteArray();
            for (int index = 0; index < first.length; index++) {
                first[index] &= mask.byteAt(index);
            }
            return new Range(ByteString.copyFrom(first), mask);
        }

        boolean includes(Range other) {
            byte[] last = other.address.toByteArray();
            for (int index = 0; index < last.length; index++) {
                last[index] |= (byte) ~other.mask.byteAt(index);
            }
            return contains(other.address) && contains(ByteString.copyFrom(last));
        }
    }

    /** Adds an address that is followed by its mask. */
    public void add(ByteString value) throws RefusedException {
        demand(value.size() == 8 || value.size() == 32, "an IP range is malformed");
        ByteString mask = value.substring(value.size() / 2);
        BigInteger hosts = BigInteger.ONE.shiftLeft(mask.size() * Byte.SIZE).subtract(number(mask));
        demand(hosts.bitCount() == 1, "the mask of an IP range is malformed");
        ranges.add(new Range(value.substring(0, mask.size()), mask));
    }

    public boolean isEmpty() {
        return ranges.isEmpty();
    }

    /** Whether this is an IPv4 address in the form of IPv6. */
    public static boolean isMapped(ByteString address) {
        return address.startsWith(IPV4_IN_IPV6);
    }

    public boolean hasMappedAddress() {
        return ranges.stream().anyMatch(range -> isMapped(range.address));
    }

    public boolean hasHostBits() {
        return ranges.stream().anyMatch(range -> !range.equals(range.masked()));
    }

    public boolean contains(ByteString address, FabricRules release) {
        List<Range> sorted = ranges.stream()
                .map(range -> release.has(Change.GO_1_27_CERTIFICATES) ? range.masked() : range)
                .filter(range -> range.address.size() == address.size())
                .sorted(Comparator.comparing(Range::address, ORDER).thenComparing(Range::mask, ORDER))
                .toList();
        if (sorted.isEmpty()) {
            return false;
        }
        Range preceding = sorted.get(0);
        for (Range range : sorted) {
            if (ORDER.compare(range.address, address) <= 0 && !preceding.includes(range)) {
                preceding = range;
            }
        }
        return preceding.contains(address);
    }

    private static BigInteger number(ByteString bytes) {
        return new BigInteger(1, bytes.toByteArray());
    }
}
