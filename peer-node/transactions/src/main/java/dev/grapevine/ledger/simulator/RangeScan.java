package dev.grapevine.ledger.simulator;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import dev.grapevine.ledger.conflict.MerkleSummary;
import dev.grapevine.ledger.document.JsonWriter;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.RangeQuery;
import dev.grapevine.ledger.state.KeyCursor;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.QueryReads;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.QueryReadsMerkleSummary;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.RangeQueryInfo;
import org.jspecify.annotations.Nullable;

/**
 * A query over consecutive public keys. Every result that is taken from it is recorded, whether or not the chaincode ever gets it; the keys
 * must be the same when the transaction is validated.
 */
public final class RangeScan implements AutoCloseable {
    /** The most results that are recorded one by one. */
    private static final int DEGREE = 50;

    private final KeyCursor keys;
    private final ByteString start;
    private final ByteString end;
    private final @Nullable DocumentState couchDb;
    private final SetSize size;
    /** The hashes of the earlier results. A long range so keeps few objects alive. */
    private final List<ByteString> leaves = new ArrayList<>();
    /** The newest results, up to a full leaf. It is empty only before the first result. */
    private final List<KeyAccess.Read> reads = new ArrayList<>();

    private boolean exhausted;
    private boolean closed;
    /** The keys that the search for the bookmark has passed, which continues after a {@link RetryLaterException}. */
    private long passed;

    RangeScan(KeyCursor keys, ByteString start, ByteString end, @Nullable DocumentState couchDb, SetSize size) {
        this.size = size;
        this.couchDb = couchDb;
        this.keys = keys;
        this.start = start;
        this.end = end;
    }

    /** Takes the next result; false if there is none. */
    public boolean next() {
        if (!exhausted && keys.next()) {
            if (reads.size() > DEGREE) {
                leaves.add(MerkleSummary.leaf(reads));
                size.add(-reads.stream()
                        .mapToLong(read -> SetSize.ofRangeResult(read.key()))
                        .sum());
                reads.clear();
            }
            ByteString key = keys.key();
            reads.add(new KeyAccess.Read(key, keys.version()));
            size.add(SetSize.ofRangeResult(key));
            return true;
        }
        exhausted = true;
        return false;
    }

    private long taken() {
        return leaves.size() * (DEGREE + 1L) + reads.size();
    }

    public ByteString key() {
        return keys.key();
    }

    public ByteString value() {
        return keys.entry().value();
    }

    /** As {@link KeyCursor#release}. */
    public void release() {
        keys.release();
    }

    /** As {@link KeyCursor#heldBytes}. */
    public long heldBytes() {
        return keys.heldBytes();
    }

    /**
     * The key where a next page would begin. If there is none, LevelDB gives nothing and CouchDB the end of the range, escaped as in JSON. Nothing
     * more can be taken afterwards, and no further result is recorded.
     *
     * @param pageSize as the chaincode has asked for; no limit unless it is positive
     */
    public ByteString bookmark(int pageSize) {
        if (couchDb == null) {
            return !exhausted && keys.next() ? keys.key() : ByteString.EMPTY;
        }
        // Where totalQueryLimit has cut the page short, the bookmark stands behind the batch that was fetched from
        // CouchDB.
        long batch = couchDb.batchSize();
        long fetched = Math.min((taken() + batch - 1) / batch * batch, pageSize > 0 ? pageSize : Long.MAX_VALUE);
        boolean more = !exhausted;
        for (; more && taken() + passed <= fetched; passed++) {
            more = keys.next();
        }
        return more ? keys.key() : ByteString.copyFromUtf8(JsonWriter.escape(end.toStringUtf8(), couchDb.library()));
    }

    /** Queries with equal names are recorded once. */
    record Name(ByteString start, ByteString end, boolean exhausted) {}

    Name name() {
        ByteString last =
                reads.isEmpty() ? ByteString.EMPTY : reads.get(reads.size() - 1).key();
        return new Name(start, exhausted ? end : last, exhausted);
    }

    RangeQueryInfo record() {
        Name name = name();
        RangeQueryInfo.Builder info = RangeQueryInfo.newBuilder()
                .setStartKeyBytes(name.start())
                .setEndKeyBytes(name.end())
                .setItrExhausted(exhausted);
        if (taken() <= DEGREE) {
            addReads(info);
        } else {
            RangeQuery.Summary summary =
                    MerkleSummary.ofLeaves(DEGREE, Iterables.concat(leaves, List.of(MerkleSummary.leaf(reads))));
            info.setReadsMerkleHashes(QueryReadsMerkleSummary.newBuilder()
                    .setMaxDegree(summary.maxDegree())
                    .setMaxLevel(summary.level())
                    .addAllMaxLevelHashes(summary.hashes()));
        }
        return info.build();
    }

    private void addReads(RangeQueryInfo.Builder info) {
        if (!reads.isEmpty()) {
            info.setRawReads(QueryReads.newBuilder()
                    .addAllKvReads(reads.stream()
                            .map(read -> KeyRecord.message(read.key(), read.version()))
                            .toList()));
        }
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            keys.close();
        }
    }
}
