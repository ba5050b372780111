package dev.grapevine.ledger.state;

import com.google.protobuf.ByteString;
import java.util.Comparator;

/** The order of keys and names in a ledger: by unsigned bytes, and a key before those that begin with it. */
public final class KeyOrder {
    /** Protobuf's comparator has the same order, but makes two iterators for each comparison. */
    public static final Comparator<ByteString> BYTES = KeyOrder::compare;

    private KeyOrder() {}

    private static int compare(ByteString one, ByteString other) {
        int common = Math.min(one.size(), other.size());
        for (int index = 0; index < common; index++) {
            int order = Byte.compareUnsigned(one.byteAt(index), other.byteAt(index));
            if (order != 0) {
                return order;
            }
        }
        return Integer.compare(one.size(), other.size());
    }
}
