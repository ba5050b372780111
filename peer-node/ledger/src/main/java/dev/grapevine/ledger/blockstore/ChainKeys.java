package dev.grapevine.ledger.blockstore;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.rocks.Keys;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The keys and values that the block store writes beside its blocks. */
public final class ChainKeys {
    public static final byte[] LAST_CONFIG = "last-config".getBytes(StandardCharsets.UTF_8);

    /** Number of the first block whose transactions were indexed when it was written; earlier ones are indexed when they are validated. */
    static final byte[] INDEXED_FROM = "indexed-from".getBytes(StandardCharsets.UTF_8);

    /** Where a chain stood at the snapshot that it began with, or at its last pruned block: the blocks before are not here. */
    public static final byte[] BASE = "base".getBytes(StandardCharsets.UTF_8);

    /** Number of the first block whose stored validation codes a rebuild does not take over. */
    public static final byte[] JUDGED_ANEW_FROM = "judged-anew-from".getBytes(StandardCharsets.UTF_8);

    /** The same number for a rebuild that has been ordered and has not begun. */
    public static final byte[] REBUILD_ORDERED = "rebuild-ordered".getBytes(StandardCharsets.UTF_8);

    /** The newest configuration block among the pruned ones, as it is served. */
    static final byte[] PRUNED_CONFIG = "pruned-config".getBytes(StandardCharsets.UTF_8);

    /** The genesis block, once a ledger that has pruned it has been rebuilt or repaired from its archive. */
    static final byte[] PRUNED_GENESIS = "pruned-genesis".getBytes(StandardCharsets.UTF_8);

    /** Exists while the indexes may still name blocks that a rollback has removed. */
    static final byte[] STALE_INDEXES = "stale-indexes".getBytes(StandardCharsets.UTF_8);

    /** A copy of the file with the rules of each height. */
    public static final byte[] RULES = "fabric-rules".getBytes(StandardCharsets.UTF_8);

    /** The row of {@link TrustedBlocks}. */
    static final byte[] TRUSTED = "trusted-blocks".getBytes(StandardCharsets.UTF_8);

    /** The beginning of the keys of {@link #removedBlock}. */
    public static final byte[] REMOVED_BLOCK = "removed-block/".getBytes(StandardCharsets.UTF_8);

    private ChainKeys() {}

    /** The header hash of a block that a rollback has removed. The private data store deletes the row when the number is committed again. */
    public static byte[] removedBlock(long number) {
        return ByteBuffer.allocate(REMOVED_BLOCK.length + Long.BYTES)
                .put(REMOVED_BLOCK)
                .putLong(number)
                .array();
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

    public static ChainInfo base(byte[] value) {
        ByteString hashes = ByteString.copyFrom(value).substring(Long.BYTES);
        return new ChainInfo(Keys.number(value), hashes.substring(0, Sha256.LENGTH), hashes.substring(Sha256.LENGTH));
    }

    static byte[] position(TransactionPosition position) {
        return ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(position.block())
                .putInt(position.index())
                .array();
    }

    static TransactionPosition position(byte[] value) {
        ByteBuffer buffer = ByteBuffer.wrap(value);
        return new TransactionPosition(buffer.getLong(), buffer.getInt());
    }

    /** Whether a transaction's position is in a block before this one. A transaction from a snapshot has none, and counts as earlier. */
    public static boolean isBefore(byte[] place, long block) {
        return place.length == 0 || Long.compareUnsigned(Keys.number(place), block) < 0;
    }
}
