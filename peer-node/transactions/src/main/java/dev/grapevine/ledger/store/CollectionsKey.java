package dev.grapevine.ledger.store;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** The keys of Fabric's database of collection definitions, and of its snapshots. The newest of a chaincode sorts first. */
public final class CollectionsKey {
    private static final ByteString PREFIX = ByteString.copyFromUtf8("slscc\0");
    private static final ByteString SUFFIX = ByteString.copyFromUtf8("~collection");

    private CollectionsKey() {}

    /** The entry of a chaincode whose collections were defined in this block. */
    public static ByteString of(ByteString chaincode, long block) {
        byte[] descending = ByteBuffer.allocate(Long.BYTES).putLong(~block).array();
        return PREFIX.concat(chaincode).concat(SUFFIX).concat(ByteString.copyFrom(descending));
    }

    /** The block of an entry. */
    public static long block(byte[] key) {
        return ~ByteBuffer.wrap(key).getLong(key.length - Long.BYTES);
    }

    /** Whether two entries are of the same chaincode. */
    public static boolean areOfOneChaincode(byte[] key, byte[] other) {
        return key.length == other.length
                && Arrays.equals(key, 0, key.length - Long.BYTES, other, 0, other.length - Long.BYTES);
    }
}
