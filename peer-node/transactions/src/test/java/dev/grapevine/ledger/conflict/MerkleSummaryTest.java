package dev.grapevine.ledger.conflict;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.form.RangeQuery;
import dev.grapevine.ledger.form.RangeQuery.Summary;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.store.MemoryStateStore;
import dev.grapevine.ledger.store.SnapshotPart;
import dev.grapevine.ledger.store.StoreView.StateRecord;
import dev.grapevine.ledger.update.Updates;
import dev.grapevine.proto.Hex;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.QueryReadsMerkleSummary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MerkleSummaryTest {
    private static final ByteString CHAINCODE = ByteString.copyFromUtf8("shop");

    /** The summary of a query over keys k000000, k000001 and so on, each written by the transaction of its number in block 1. */
    private static Optional<Summary> summary(int degree, int keys) {
        MemoryStateStore store = new MemoryStateStore();
        List<StateRecord> entries = IntStream.range(0, keys)
                .mapToObj(key -> new StateRecord(
                        CHAINCODE,
                        ByteString.copyFromUtf8("k%06d".formatted(key)),
                        new StateEntry(CHAINCODE, ByteString.EMPTY, new Height(1, key))))
                .toList();
        store.load(new SnapshotPart(entries, List.of(), List.of(), List.of()));
        RangeQuery all = new RangeQuery(ByteString.EMPTY, ByteString.EMPTY, true, List.of(), null);
        return MerkleSummary.of(degree, new RangeResults(store, new Updates(), CHAINCODE, all));
    }

    /** The hashes are those of summaries that Fabric's own function has made. */
    @ParameterizedTest
    @CsvSource({
        "2, 3, 1, 1, f01a503587caa24b3fc3aefc2d79e824b3ab04bcbe900cf2ec46d0a340fe1ceb",
        "2, 7, 2, 1, d54f56486013739c424742982ed908ee09b6d5d5422370a9170b5de5b4cdb4b7",
        "2, 20, 3, 1, 6dd89d54f6327e616c87dd4015e74ab5d52d673decb97ccfdc5708741ef8b029",
        "50, 51, 1, 1, af5dc91ed5e361278f31180ce38504b80f16c06b88532f0d4ddd5be12edd2b10",
        "50, 120, 1, 3, a1fa9be7459a235bb2096bccd31e02c253867b82f2a2d55059baced084cba249",
        "50, 3000, 2, 2, a5a77ec7bf00e4b4199be32de73589c183820ec1e2ab87af579f6532d40ed806"
    })
    void makesTheSummariesThatFabricMakes(int degree, int keys, int level, int hashes, String expected) {
        Summary summary = summary(degree, keys).orElseThrow();

        assertThat(summary.level()).isEqualTo(level);
        assertThat(summary.hashes()).hasSize(hashes);
        assertThat(Hex.of(Sha256.of(QueryReadsMerkleSummary.newBuilder()
                        .setMaxDegree(summary.maxDegree())
                        .setMaxLevel(summary.level())
                        .addAllMaxLevelHashes(summary.hashes())
                        .build()
                        .toByteString())))
                .isEqualTo(expected);
    }

    @Test
    void hasNoneForResultsThatFitTheDegree() {
        assertThat(summary(2, 2)).isEmpty();
        assertThat(summary(2, 0)).isEmpty();
        assertThat(summary(-1, 100)).isEmpty();
    }
}
