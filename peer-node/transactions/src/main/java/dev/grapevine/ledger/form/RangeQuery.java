package dev.grapevine.ledger.form;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.wire.Fields;
import java.util.List;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.QueryReads;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.QueryReadsMerkleSummary;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.RangeQueryInfo;
import org.jspecify.annotations.Nullable;

/**
 * A query over consecutive keys and what it found.
 *
 * @param start the first key asked for
 * @param end the key before which it ended; empty for the end of the namespace
 * @param exhausted whether the chaincode read to the end; if not, {@code end} is the last key it saw
 * @param reads the results, if they are recorded key by key
 * @param summary the hashes of the results, if they were too many to record
 */
public record RangeQuery(
        ByteString start,
        ByteString end,
        boolean exhausted,
        List<KeyAccess.Read> reads,
        @Nullable Summary summary) {
    /**
     * Hashes over what a query found.
     *
     * @param maxDegree most hashes a level of the tree may have, unsigned
     * @param level the level that the hashes are of, unsigned
     */
    public record Summary(int maxDegree, int level, List<ByteString> hashes) {
        private static Summary of(Fields summary) {
            return new Summary(
                    (int) summary.number(QueryReadsMerkleSummary.MAX_DEGREE_FIELD_NUMBER),
                    (int) summary.number(QueryReadsMerkleSummary.MAX_LEVEL_FIELD_NUMBER),
                    summary.list(QueryReadsMerkleSummary.MAX_LEVEL_HASHES_FIELD_NUMBER));
        }
    }

    static List<RangeQuery> allOf(Fields keys, MistypedMessages mistyped) {
        return keys.messages(KVRWSet.RANGE_QUERIES_INFO_FIELD_NUMBER, query -> of(query, mistyped));
    }

    static RangeQuery of(Fields query, MistypedMessages mistyped) {
        Fields raw = query.message(RangeQueryInfo.RAW_READS_FIELD_NUMBER);
        Fields summary = query.message(RangeQueryInfo.READS_MERKLE_HASHES_FIELD_NUMBER);
        return new RangeQuery(
                query.bytes(RangeQueryInfo.START_KEY_FIELD_NUMBER),
                query.bytes(RangeQueryInfo.END_KEY_FIELD_NUMBER),
                query.number(RangeQueryInfo.ITR_EXHAUSTED_FIELD_NUMBER) != 0,
                raw == null
                        ? List.of()
                        : raw.messages(QueryReads.KV_READS_FIELD_NUMBER).stream()
                                .map(read -> KeyAccess.Read.of(read, mistyped))
                                .toList(),
                summary == null ? null : Summary.of(summary));
    }
}
