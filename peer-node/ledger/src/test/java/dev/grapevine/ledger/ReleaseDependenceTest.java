package dev.grapevine.ledger;

import static dev.grapevine.crypto.release.FabricRules.V2_5_16;
import static dev.grapevine.crypto.release.FabricRules.V2_5_17;
import static dev.grapevine.crypto.release.FabricRules.V3_1_5;
import static dev.grapevine.crypto.release.FabricRules.V3_1_6;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static dev.grapevine.ledger.query.MemoryDocuments.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.INVALID_CHAINCODE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.INVALID_OTHER_REASON;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.INVALID_WRITESET;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.MVCC_READ_CONFLICT;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.endorsement.EndorsementPolicies;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.MemoryStateStore;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.List;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeHeaderExtension;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A pass follows its release, and says whether another release could differ. */
class ReleaseDependenceTest {
    private final HandmadeChannel channel =
            new HandmadeChannel(new MemoryStateStore(), StateDatabase.COUCHDB).with("shop");
    private StateDatabase database = StateDatabase.COUCHDB;

    private record Result(TxValidationCode code, ByteString commitHash, boolean dependsOnRelease) {}

    private Result pass(Envelope transaction, FabricRules release) {
        ChannelRules rules = new ChannelRules(channel.config());
        BlockPass pass = new BlockPass(
                channel.height(),
                channel.store(),
                database,
                release,
                new Definitions(channel.store(), channel.config()),
                new EndorsementPolicies(channel.config().policies()));
        pass.decide(rules.examine(transaction.toByteString()), rules);
        ValidatedBlock outcome = pass.outcome(
                Block.getDefaultInstance(), channel.store().savepoint().commitHash(), false);
        return new Result(
                TxValidationCode.forNumber(Byte.toUnsignedInt(outcome.codes().byteAt(0))),
                outcome.commitHash(),
                pass.dependsOnRelease());
    }

    /** Returns the results of v2.5.16, v2.5.17, v3.1.5 and v3.1.6, whose flags must say whether they differ. */
    private List<Result> results(Envelope transaction) {
        List<Result> results = Stream.of(V2_5_16, V2_5_17, V3_1_5, V3_1_6)
                .map(release -> pass(transaction, release))
                .toList();
        boolean differ = results.stream().map(Result::commitHash).distinct().count() > 1;
        assertThat(results).extracting(Result::dependsOnRelease).containsOnly(differ);
        return results;
    }

    private List<TxValidationCode> codes(Envelope transaction) {
        return results(transaction).stream().map(Result::code).toList();
    }

    private Envelope write(String value) {
        return channel.endorsed("shop", ChaincodeChanges.of("shop").write("key", json(value)));
    }

    private static UnknownFieldSet asNumber(int field) {
        return UnknownFieldSet.newBuilder().mergeVarintField(field, 1).build();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'~version':1,'a':1,'a':2}", "{'a':'\\ud83d','~version':1}"})
    void aReservedFieldCountsOnlyInWhatTheReleaseTakesForAnObject(String value) {
        assertThat(codes(write(value))).containsExactly(INVALID_WRITESET, INVALID_WRITESET, INVALID_WRITESET, VALID);

        database = StateDatabase.LEVELDB;
        assertThat(codes(write(value))).containsOnly(VALID);
    }

    @Test
    void theReleasesAgreeOnOtherWrites() {
        assertThat(codes(write("{'a':1}"))).containsOnly(VALID);
        assertThat(codes(write("{'a':'\\ud83d','a':'\\u2028'}"))).containsOnly(VALID);
        assertThat(codes(write("{'~version':1}"))).containsOnly(INVALID_WRITESET);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'b':1, 'a':2}  | false
            no JSON         | false
            {'a':1,'a':2}   | true
            {'a':'\\u2028'} | true
            {'a':'\\ud83d'} | true
            """)
    void aChangeOfMetadataHashesTheStoredValueAsTheReleaseReadsIt(String value, boolean differs) {
        channel.commit(write(value));
        Envelope change = channel.endorsed("shop", ChaincodeChanges.of("shop").setPolicy("key", ByteString.EMPTY));

        List<Result> results = results(change);
        assertThat(results.subList(0, 3)).containsOnly(results.getFirst());
        assertThat(results).extracting(Result::code).containsOnly(VALID);
        assertThat(results.getFirst().dependsOnRelease()).isEqualTo(differs);

        database = StateDatabase.LEVELDB;
        assertThat(results(change).getFirst().dependsOnRelease()).isFalse();
    }

    @Test
    void aVersionWithTheWrongWireTypeIsEmptyInV2AndAbsentInV3() {
        UnknownFieldSet mistyped = asNumber(KVRead.VERSION_FIELD_NUMBER);
        ChaincodeChanges open = ChaincodeChanges.of("shop");
        open.keys().addReadsBuilder().setKey("missing").setUnknownFields(mistyped);
        ChaincodeChanges hashed = ChaincodeChanges.of("shop");
        hashed.hashes("prices")
                .addHashedReadsBuilder()
                .setKeyHash(json("missing"))
                .setUnknownFields(mistyped);

        for (ChaincodeChanges changes : List.of(open, hashed)) {
            assertThat(codes(channel.endorsed("shop", changes)))
                    .containsExactly(MVCC_READ_CONFLICT, MVCC_READ_CONFLICT, VALID, VALID);
        }
    }

    @Test
    void anotherUnknownFieldOfAReadChangesNothing() {
        ChaincodeChanges changes = ChaincodeChanges.of("shop");
        changes.keys().addReadsBuilder().setKey("missing").setUnknownFields(asNumber(9));

        assertThat(codes(channel.endorsed("shop", changes))).containsOnly(VALID);
    }

    @Test
    void aChaincodeIdWithTheWrongWireTypeIsEmptyInV2AndAbsentInV3() {
        TransactionDraft header = channel.draft("shop", ChaincodeChanges.of("shop"));
        header.channelHeader()
                .setExtension(asNumber(ChaincodeHeaderExtension.CHAINCODE_ID_FIELD_NUMBER)
                        .toByteString());
        TransactionDraft response = channel.draft("shop", ChaincodeChanges.of("shop"));
        response.action().clearChaincodeId().setUnknownFields(asNumber(ChaincodeAction.CHAINCODE_ID_FIELD_NUMBER));

        for (TransactionDraft draft : List.of(header, response)) {
            assertThat(codes(draft.endorsedBy(List.of(PEER1, PEER2))))
                    .containsExactly(INVALID_CHAINCODE, INVALID_CHAINCODE, INVALID_OTHER_REASON, INVALID_OTHER_REASON);
        }
    }
}
