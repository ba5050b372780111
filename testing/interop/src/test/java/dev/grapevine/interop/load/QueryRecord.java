package dev.grapevine.interop.load;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.QueryReads;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.QueryReadsMerkleSummary;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.RangeQueryInfo;

/** How endorsers record the results of a range query: one by one up to fifty, as a tree of hashes if there are more. */
final class QueryRecord {
    private static final int DEGREE = 50;

    private QueryRecord() {}

    static void put(List<KVRead> results, RangeQueryInfo.Builder query) {
        if (results.size() <= DEGREE) {
            query.setRawReads(QueryReads.newBuilder().addAllKvReads(results));
            return;
        }
        List<ByteString> hashes = new ArrayList<>();
        for (int start = 0; start < results.size(); start += DEGREE + 1) {
            List<KVRead> leaf = results.subList(start, Math.min(start + DEGREE + 1, results.size()));
            hashes.add(Sha256.of(
                    QueryReads.newBuilder().addAllKvReads(leaf).build().toByteString()));
        }
        if (hashes.size() > DEGREE) {
            throw new IllegalArgumentException("the queries of this load are too short for a second level");
        }
        query.setReadsMerkleHashes(QueryReadsMerkleSummary.newBuilder()
                .setMaxDegree(DEGREE)
                .setMaxLevel(1)
                .addAllMaxLevelHashes(hashes));
    }
}
