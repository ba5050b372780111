package dev.grapevine.ledger.simulator;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.LedgerKeys;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataEntry;

/**
 * The size of a read-write set as Fabric counts it for {@code ledger.state.maxRWSetSize}, so that one value suits the whole channel. A set that has
 * exceeded the limit once stays refused, since it lacks an access.
 */
final class SetSize {
    private static final int READ = 384;
    private static final int WRITE = 512;
    private static final int RANGE = 512;
    private static final int RANGE_RESULT = 128;
    private static final int METADATA_ENTRY = 128;
    private static final int HASH = 32;

    private final long limit;
    private long bytes;

    /** @param limit 0 for none */
    SetSize(int limit) {
        this.limit = limit > 0 ? limit : Long.MAX_VALUE;
    }

    static long ofRead(ByteString key, boolean isPrivate) {
        return READ + (long) key.size() + (isPrivate ? HASH : 0);
    }

    static long ofWrite(ByteString key, KeyRecord.Write write, boolean isPrivate) {
        return ofWrittenKey(key, isPrivate) + write.value().size() + (isPrivate && !write.isDeletion() ? HASH : 0);
    }

    static long ofMetadata(ByteString key, KVMetadataEntry entry, boolean isPrivate) {
        return ofWrittenKey(key, isPrivate)
                + METADATA_ENTRY
                + entry.getNameBytes().size()
                + entry.getValue().size();
    }

    private static long ofWrittenKey(ByteString key, boolean isPrivate) {
        return WRITE + (isPrivate ? 2L * key.size() + HASH : key.size());
    }

    static long ofRange(ByteString start, ByteString end) {
        return RANGE + (long) start.size() + end.size();
    }

    /** A result counts until it is hashed. */
    static long ofRangeResult(ByteString key) {
        return RANGE_RESULT + (long) key.size();
    }

    /** @throws EndorsementException if the set exceeds its limit */
    void add(long change) {
        requireWithinLimit();
        bytes += change;
        requireWithinLimit();
    }

    /** The error begins with Fabric's words. */
    void requireWithinLimit() {
        if (bytes > limit) {
            throw new EndorsementException("transaction read-write set size " + bytes
                    + " exceeds the maximum allowed size " + limit + " (" + LedgerKeys.MAX_RW_SET_SIZE.name() + ")");
        }
    }
}
