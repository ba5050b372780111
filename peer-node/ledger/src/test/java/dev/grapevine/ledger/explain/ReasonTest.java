package dev.grapevine.ledger.explain;

import static dev.grapevine.ledger.HandmadeChannel.ADMIN2;
import static dev.grapevine.ledger.HandmadeChannel.MAJORITY;
import static dev.grapevine.ledger.HandmadeChannel.OTHER_PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.idemix.IdemixClient;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.Policies;
import dev.grapevine.ledger.ReasonCheck;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.endorsement.Signatures;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.ReadWriteSet;
import dev.grapevine.ledger.reason.Reason;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.ledger.update.CouchDbRules;
import dev.grapevine.proto.Hex;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.QueryReads;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

/** The reasons name the facts that an operator needs. The recorded chains check them for every invalid transaction, with {@link ReasonCheck}. */
class ReasonTest {
    private static final Height FIRST_WRITE = new Height(2, 0);

    private final HandmadeChannel channel = new HandmadeChannel()
            .with(
                    "shop",
                    MAJORITY,
                    Policies.collections(Policies.collection("prices")
                            .setEndorsementPolicy(Policies.of(Policies.memberOf("Org2MSP")))));

    private static ChaincodeChanges shop() {
        return ChaincodeChanges.of("shop");
    }

    private Envelope endorsed(ChaincodeChanges changes) {
        return channel.endorsed("shop", changes);
    }

    /** Commits a block, and returns the reason for its last transaction. */
    private Reason last(Envelope... transactions) {
        return channel.commit(transactions).reasons().get(transactions.length - 1);
    }

    @Test
    void validTransactionsHaveNone() {
        assertThat(channel.commit(endorsed(shop().write("a", "1"))).reasons()).isEmpty();
    }

    @Test
    void aConflictNamesTheKeyTheVersionAndTheWinner() {
        channel.commit(endorsed(shop().write("a", "1")));

        Reason sameBlock = last(endorsed(shop().write("a", "2")), endorsed(shop().read("a", FIRST_WRITE)));
        channel.commit(endorsed(shop().write("b", "1")), endorsed(shop().delete("a")));
        channel.commit(endorsed(shop().write("b", "2")));
        Reason deleted = last(endorsed(shop().read("a", FIRST_WRITE)));

        assertThat(sameBlock)
                .isEqualTo(new Reason(
                        TxValidationCode.MVCC_READ_CONFLICT,
                        "The transaction read the key \"a\" of chaincode shop at version 2:0, but transaction 3:0 changed it earlier in the same block.",
                        new Height(3, 0),
                        new Reason.Key("shop", "", "a")));
        assertThat(deleted.text()).endsWith("at version 2:0, but transaction 4:1 deleted it 2 blocks earlier.");
    }

    @Test
    void aVersionThatNoTransactionWroteHasNoWinner() {
        channel.commit(endorsed(shop().write("a", "1")));

        Reason reason = last(endorsed(shop().read("a", new Height(9, 0))));

        assertThat(reason.winner()).isNull();
        assertThat(reason.text()).contains("its last change in this ledger is by transaction 2:0");
    }

    @Test
    void aPrivateKeyAppearsOnlyAsItsHash() {
        channel.commit(endorsed(shop().writePrivate("prices", "secret", "1")));

        Reason reason = last(endorsed(shop().readPrivate("prices", "secret", null)));

        assertThat(reason.toString()).doesNotContain("secret");
        assertThat(reason.text())
                .isEqualTo(
                        "The transaction read the private key with the hash "
                                + Hex.of(Sha256.of(ByteString.copyFromUtf8("secret")))
                                + " in collection prices of chaincode shop when it did not exist, but transaction 2:0 wrote it 1 block earlier.");
    }

    @Test
    void aPhantomReadNamesTheRangeAndTheFirstKeyThatDiffers() {
        channel.commit(endorsed(shop().write("a", "1").write("c", "1")));
        ChaincodeChanges query = shop();
        QueryReads.Builder found = query.keys()
                .addRangeQueriesInfoBuilder()
                .setStartKey("a")
                .setEndKey("z")
                .setItrExhausted(true)
                .getRawReadsBuilder();
        List.of("a", "c")
                .forEach(key -> found.addKvReadsBuilder()
                        .setKey(key)
                        .getVersionBuilder()
                        .setBlockNum(2));

        assertThat(last(endorsed(shop().write("b", "1").write("c", "2")), endorsed(query))
                        .text())
                .isEqualTo(
                        "The transaction queried the keys of chaincode shop from \"a\" to \"z\". The first result that differs is the key \"b\","
                                + " which the query did not find, but transaction 3:0 wrote it earlier in the same block.");
    }

    @Test
    void keysAreEscapedAndLongOnesStayDistinct() {
        String composite = "\0owner\0<b>\"\n\u001b[2J\u202e\\u0041\uDBFF\uDFFF";
        String tooLong = "ä".repeat(5000);

        assertThat(last(endorsed(shop().read(composite, FIRST_WRITE)))
                        .contended()
                        .key())
                .isEqualTo("\\u0000owner\\u0000<b>\\u0022\\u000a\\u001b[2J\\u202e\\u005cu0041\\udbff\\udfff");
        assertThat(last(endorsed(shop().read(tooLong + 1, FIRST_WRITE)))
                        .contended()
                        .key())
                .startsWith("ä".repeat(100) + "… (10001 bytes, SHA-256 ")
                .isNotEqualTo(last(endorsed(shop().read(tooLong + 2, FIRST_WRITE)))
                        .contended()
                        .key());
    }

    @Test
    void aPolicyFailureNamesThePolicyWhoIsMissingAndWhyEachEndorsementCountsOrNot() {
        TransactionDraft draft = channel.draft("shop", shop().write("a", "1"));
        ChaincodeEndorsedAction.Builder action =
                ChaincodeEndorsedAction.newBuilder().setProposalResponsePayload(draft.response());
        for (SigningIdentity endorser : List.of(PEER1, PEER1, OTHER_PEER1, ADMIN2)) {
            action.addEndorsementsBuilder()
                    .setEndorser(endorser.serialized())
                    .setSignature(endorser.sign(draft.response().concat(endorser.serialized())));
        }
        action.addEndorsementsBuilder().setEndorser(PEER2.serialized()).setSignature(PEER2.sign(ByteString.EMPTY));
        action.addEndorsementsBuilder().setEndorser(IdemixClient.named("member").serialized());

        assertThat(last(draft.submitted(action.build())).text())
                .isEqualTo(
                        "The endorsement policy of chaincode shop is not satisfied. It is /Channel/Application/Endorsement, which demands"
                                + " AND('Org1MSP.peer', 'Org2MSP.peer'). The transaction lacks 'Org2MSP.peer'."
                                + " The endorsement of peer0.org1.example of Org1MSP counts."
                                + " The endorsement of peer0.org1.example of Org1MSP does not count, because it is a duplicate."
                                + " The endorsement of peer1.org1.example of Org1MSP does not count, because an earlier endorsement already stands for the same principal."
                                + " The endorsement of Admin@org2.example of Org2MSP does not count, because it lacks the role peer."
                                + " The endorsement of peer0.org2.example of Org2MSP does not count, because its signature does not verify."
                                + " An endorsement does not count, because the channel has no MSP 'AnonymousMSP'.");
    }

    @Test
    void aPolicyFailureSaysWhosePolicyApplied() {
        ByteString ofOrg2 = Policies.keyPolicy(Policies.memberOf("Org2MSP"));

        Reason changed =
                last(endorsed(shop().write("a", "1").setPolicy("a", ofOrg2)), endorsed(shop().write("a", "2")));
        Reason ofKey = last(channel.draft("shop", shop().write("a", "3")).endorsedBy(List.of(PEER1)));
        Reason ofCollection = last(
                channel.draft("shop", shop().writePrivate("prices", "a", "3")).endorsedBy(List.of(PEER1)));

        assertThat(changed.text())
                .startsWith("Transaction 2:0 has set the endorsement policy of the key \"a\" of chaincode shop");
        assertThat(ofKey.text())
                .startsWith(
                        "The state-based endorsement policy of the key \"a\" of chaincode shop is not satisfied. It is 'Org2MSP.member'.");
        assertThat(ofCollection.text())
                .startsWith("The endorsement policy of collection prices of chaincode shop is not satisfied.");
    }

    @Test
    void manyEndorsementsGiveAShortReason() {
        Reason reason = last(channel.draft("shop", shop().write("a", "1")).endorsedBy(Collections.nCopies(50, PEER1)));

        assertThat(reason.text()).hasSizeLessThan(2000).endsWith("Further endorsements are not shown: 40.");
    }

    @Test
    void theCheckOfRecordedChainsFindsAWrongWinner() {
        ValidatedBlock block = channel.commit(
                endorsed(shop().write("a", "1")), endorsed(shop().write("a", "2")), endorsed(shop().read("a", null)));
        Reason right = block.reasons().get(2);
        Reason wrong = new Reason(right.code(), right.text().replace("2:1", "2:0"), FIRST_WRITE, right.contended());

        assertThat(new ReasonCheck().faults(asOfGoPeer(block, right))).isEmpty();
        assertThat(new ReasonCheck().faults(asOfGoPeer(block, wrong))).hasSize(1);
    }

    private static ValidatedBlock asOfGoPeer(ValidatedBlock own, Reason reason) {
        Block block = own.block().toBuilder()
                .setMetadata(BlockMetadata.newBuilder()
                        .addAllMetadata(List.of(ByteString.EMPTY, ByteString.EMPTY, own.codes())))
                .build();
        return new ValidatedBlock(
                block,
                own.codes(),
                own.commitHash(),
                List.of(),
                own.updates(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Map.of(),
                new TreeMap<>(Map.of(2, reason)),
                false,
                Optional.empty());
    }

    /** Here and in the next test, a null stands for a bug in the code that words a reason. */
    @Test
    void aFailureToWordARefusedWriteKeepsItsCode() {
        ByteString reserved = ByteString.copyFromUtf8("_reserved");
        KeyAccess keys = new KeyAccess(
                null,
                List.of(),
                List.of(new KeyAccess.Write(reserved, reserved, false, false)),
                List.of(),
                ByteString.EMPTY);

        Reason reason = CouchDbRules.refusal(
                new ReadWriteSet(List.of(new ReadWriteSet.Namespace(reserved, keys, List.of(), List.of()))),
                JsonLibrary.FIRST);

        assertThat(reason.code()).isEqualTo(TxValidationCode.INVALID_WRITESET);
        assertThat(reason.text()).startsWith("The explanation has failed");
    }

    @Test
    void aFailureToWordABadCreatorKeepsItsCode() {
        Reason reason = new Signatures(channel.config().msps()).whyNotByMember(null);

        assertThat(reason.code()).isEqualTo(TxValidationCode.BAD_CREATOR_SIGNATURE);
        assertThat(reason.text()).startsWith("The explanation has failed");
    }
}
