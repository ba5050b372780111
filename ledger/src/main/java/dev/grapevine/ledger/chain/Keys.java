package dev.grapevine.ledger.chain;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** How things are called in the database. Numbers are big-endian, so that keys sort as the numbers do. */
final class Keys {
    static final byte[] LAST_CONFIG = "last-config".getBytes(StandardCharsets.UTF_8);
    /** Number of the first block whose transactions have been indexed when it was written; those before are when they are validated. */
    static final byte[] INDEXED_FROM = "indexed-from".getBytes(StandardCharsets.UTF_8);
    /** Where a chain stood when it was begun with a snapshot: the blocks before are not here. */
    static final byte[] BASE = "base".getBytes(StandardCharsets.UTF_8);

    /** Number of the first block whose earlier verdict a rebuild does not take over. */
    static final byte[] JUDGED_ANEW_FROM = "judged-anew-from".getBytes(StandardCharsets.UTF_8);

    private Keys() {}

    static byte[] number(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    static long number(byte[] key) {
        return ByteBuffer.wrap(key).getLong();
    }

    /** Length and text of an id, so that short ones sort first, as in Fabric's snapshots. */
    static byte[] transaction(ByteString id) {
        byte[] key =
                ByteBuffer.allocate(Integer.BYTES + id.size()).putInt(id.size()).array();
        id.copyTo(key, Integer.BYTES);
        return key;
    }

    static ByteString transactionId(byte[] key) {
        return ByteString.copyFrom(key, Integer.BYTES, key.length - Integer.BYTES);
    }

    static byte[] base(ChainInfo base) {
        return ByteBuffer.allocate(Long.BYTES
                        + base.currentHash().size()
                        + base.previousHash().size())
                .putLong(base.height())
                .put(base.currentHash().asReadOnlyByteBuffer())
                .put(base.previousHash().asReadOnlyByteBuffer())
                .array();
    }

    static ChainInfo base(byte[] value) {
        ByteString hashes = ByteString.copyFrom(value).substring(Long.BYTES);
        return new ChainInfo(number(value), hashes.substring(0, Sha256.LENGTH), hashes.substring(Sha256.LENGTH));
    }

    static byte[] position(TransactionPosition position) {
        return ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(position.block())
                .putInt(position.index())
                .array();
    }

    /** Whether a transaction's place is in a block before this one. A transaction from a snapshot has no place, and counts as earlier. */
    static boolean isBefore(byte[] place, long block) {
        return place.length == 0 || Long.compareUnsigned(position(place).block(), block) < 0;
    }

    static TransactionPosition position(byte[] value) {
        ByteBuffer buffer = ByteBuffer.wrap(value);
        return new TransactionPosition(buffer.getLong(), buffer.getInt());
    }
}
