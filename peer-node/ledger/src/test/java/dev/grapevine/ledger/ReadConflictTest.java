package dev.grapevine.ledger;

import static dev.grapevine.ledger.HandmadeChannel.MAJORITY;
import static dev.grapevine.ledger.Policies.collection;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.MVCC_READ_CONFLICT;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.PHANTOM_READ_CONFLICT;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.state.Height;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.QueryReads;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.QueryReadsMerkleSummary;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.RangeQueryInfo;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.Version;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

/** Whether what a transaction read still holds when its turn comes. */
class ReadConflictTest {
    private final HandmadeChannel channel =
            new HandmadeChannel().with("shop", MAJORITY, Policies.collections(collection("secret")));

    private static ChaincodeChanges shop() {
        return ChaincodeChanges.of("shop");
    }

    private Envelope of(ChaincodeChanges changes) {
        return channel.endorsed("shop", changes);
    }

    private TxValidationCode code(ChaincodeChanges changes) {
        return channel.codes(of(changes)).get(0);
    }

    @Test
    void comparesVersionsWithTheStateBeforeTheBlock() {
        channel.commit(of(shop().write("key", "1")));

        assertThat(code(shop().read("key", new Height(2, 0)))).isEqualTo(VALID);
        assertThat(code(shop().read("key", new Height(2, 1)))).isEqualTo(MVCC_READ_CONFLICT);
        assertThat(code(shop().read("key", null))).isEqualTo(MVCC_READ_CONFLICT);
        assertThat(code(shop().read("missing", null))).isEqualTo(VALID);
        assertThat(code(shop().read("missing", new Height(0, 0)))).isEqualTo(MVCC_READ_CONFLICT);
    }

    @Test
    void takesEveryKeyForStaleThatTheBlockHasTouched() {
        channel.commit(of(shop().write("key", "1")));

        assertThat(channel.codes(
                        of(shop().write("key", "2")),
                        of(shop().read("key", new Height(2, 0))),
                        of(shop().read("key", new Height(3, 0))),
                        of(shop().delete("missing")),
                        of(shop().read("missing", null)),
                        of(shop().write("key", "3"))))
                .containsExactly(VALID, MVCC_READ_CONFLICT, MVCC_READ_CONFLICT, VALID, MVCC_READ_CONFLICT, VALID);
    }

    @Test
    void comparesHashedReadsCollectionByCollection() {
        channel.commit(of(shop().writePrivate("secret", "key", "1")));

        assertThat(code(shop().readPrivate("secret", "key", new Height(2, 0)))).isEqualTo(VALID);
        assertThat(code(shop().readPrivate("secret", "key", null))).isEqualTo(MVCC_READ_CONFLICT);
        assertThat(code(shop().readPrivate("nowhere", "key", null))).isEqualTo(VALID);
        assertThat(code(shop().readPrivate("", "key", null))).isEqualTo(VALID);
        assertThat(channel.codes(
                        of(shop().writePrivate("secret", "key", "2")),
                        of(shop().readPrivate("secret", "key", new Height(2, 0)))))
                .containsExactly(VALID, MVCC_READ_CONFLICT);
    }

    private static RangeQueryInfo.Builder range(String start, String end, KVRead.Builder... found) {
        QueryReads.Builder reads = QueryReads.newBuilder();
        for (KVRead.Builder read : found) {
            reads.addKvReads(read);
        }
        return RangeQueryInfo.newBuilder()
                .setStartKey(start)
                .setEndKey(end)
                .setItrExhausted(true)
                .setRawReads(reads);
    }

    private static KVRead.Builder at(String key, long block, long transaction) {
        return KVRead.newBuilder()
                .setKey(key)
                .setVersion(Version.newBuilder().setBlockNum(block).setTxNum(transaction));
    }

    private TxValidationCode code(RangeQueryInfo.Builder query) {
        return code(querying(query));
    }

    private static ChaincodeChanges querying(RangeQueryInfo.Builder query) {
        ChaincodeChanges changes = shop();
        changes.keys().addRangeQueriesInfo(query);
        return changes;
    }

    @Test
    void runsRangeQueriesAgainWithoutTheirEnd() {
        channel.commit(of(shop().write("a", "1").write("b", "1").write("c", "1")));

        assertThat(code(range("a", "c", at("a", 2, 0), at("b", 2, 0)))).isEqualTo(VALID);
        assertThat(code(range("b", "", at("b", 2, 0), at("c", 2, 0)))).isEqualTo(VALID);
        assertThat(code(range("a", "c", at("a", 2, 0)))).isEqualTo(PHANTOM_READ_CONFLICT);
        assertThat(code(range("a", "c", at("a", 2, 0), at("b", 2, 0), at("c", 2, 0))))
                .isEqualTo(PHANTOM_READ_CONFLICT);
        assertThat(code(range("a", "c", at("a", 2, 0), at("b", 2, 1)))).isEqualTo(PHANTOM_READ_CONFLICT);
        assertThat(code(range("d", "e"))).isEqualTo(VALID);
        assertThat(code(range("c", "a"))).isEqualTo(VALID);
        assertThat(code(range("a", "c").clearReadsInfo())).isEqualTo(PHANTOM_READ_CONFLICT);
    }

    @Test
    void includesTheLastKeySeenOfAQueryThatWasNotReadToItsEnd() {
        channel.commit(of(shop().write("a", "1").write("b", "1").write("c", "1")));

        assertThat(code(range("a", "b", at("a", 2, 0), at("b", 2, 0)).setItrExhausted(false)))
                .isEqualTo(VALID);
        assertThat(code(range("a", "b", at("a", 2, 0)).setItrExhausted(false))).isEqualTo(PHANTOM_READ_CONFLICT);
        assertThat(code(range("a", "bb", at("a", 2, 0), at("b", 2, 0)).setItrExhausted(false)))
                .isEqualTo(VALID);
    }

    @Test
    void laysTheBlocksChangesOverTheState() {
        channel.commit(of(shop().write("a", "1").write("c", "1").write("d", "1")));

        assertThat(channel.codes(
                        of(shop().write("b", "1").write("c", "2").delete("d")),
                        of(querying(range("a", "", at("a", 2, 0), at("b", 3, 0), at("c", 3, 0)))),
                        of(querying(range("a", "", at("a", 2, 0), at("c", 2, 0), at("d", 2, 0)))),
                        of(querying(range("a", "d", at("a", 2, 0), at("b", 3, 0), at("c", 3, 0))
                                .setItrExhausted(false)))))
                .containsExactly(VALID, VALID, PHANTOM_READ_CONFLICT, VALID);
    }

    @Test
    void ordersKeysByTheirBytes() {
        String late = "\uE000";
        String last = "\uD800\uDC00";
        channel.commit(of(shop().write(last, "1").write(late, "1")));

        assertThat(code(range(late, "", at(late, 2, 0), at(last, 2, 0)))).isEqualTo(VALID);
        assertThat(code(range(late, last, at(late, 2, 0)))).isEqualTo(VALID);
    }

    @Test
    void seesAStaleReadBeforeAPhantomAndThePhantomOfAnEarlierChaincodeFirst() {
        channel.with("shed");
        channel.commit(of(shop().write("a", "1")));
        ChaincodeChanges both = querying(range("a", "")).read("a", null);
        ChaincodeChanges phantom = querying(range("a", ""));

        assertThat(code(both)).isEqualTo(MVCC_READ_CONFLICT);
        assertThat(channel.codes(channel.endorsed(
                        "shop", phantom, ChaincodeChanges.of("shed").read("x", new Height(1, 1)))))
                .containsExactly(PHANTOM_READ_CONFLICT);
    }

    @Test
    void findsAConflictInQueriesThatNobodyCanHaveRun() {
        channel.commit(of(shop().write("a", "1").write("b", "1").write("c", "1")));

        assertThat(code(range("a", "b", KVRead.newBuilder().setKey("a")))).isEqualTo(PHANTOM_READ_CONFLICT);
        for (int degree = 0; degree < 4; degree++) {
            RangeQueryInfo.Builder summarised = range("a", "")
                    .setReadsMerkleHashes(QueryReadsMerkleSummary.newBuilder()
                            .setMaxDegree(degree)
                            .setMaxLevel(1)
                            .addMaxLevelHashes(ByteString.copyFromUtf8("of nothing")));
            assertThat(code(summarised)).as("degree %d", degree).isEqualTo(PHANTOM_READ_CONFLICT);
        }
    }
}
