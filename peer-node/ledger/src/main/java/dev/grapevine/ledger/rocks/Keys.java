package dev.grapevine.ledger.rocks;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;

/** How things are called in the database. Numbers are big-endian, so that keys sort as the numbers do. */
public final class Keys {
    private Keys() {}

    public static byte[] number(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    public static long number(byte[] key) {
        return ByteBuffer.wrap(key).getLong();
    }

    /** Length and text of an id, so that short ones sort first, as in Fabric's snapshots. */
    public static byte[] transaction(ByteString id) {
        byte[] key =
                ByteBuffer.allocate(Integer.BYTES + id.size()).putInt(id.size()).array();
        id.copyTo(key, Integer.BYTES);
        return key;
    }

    public static ByteString transactionId(byte[] key) {
        return ByteString.copyFrom(key, Integer.BYTES, key.length - Integer.BYTES);
    }
}
