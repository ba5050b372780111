package dev.grapevine.ledger;

import static dev.grapevine.ledger.HandmadeChannel.ADMIN1;
import static dev.grapevine.ledger.HandmadeChannel.MAJORITY;
import static dev.grapevine.ledger.HandmadeChannel.OTHER_PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static dev.grapevine.ledger.Policies.a;
import static dev.grapevine.ledger.Policies.memberOf;
import static dev.grapevine.ledger.Policies.outOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.ENDORSEMENT_POLICY_FAILURE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.INVALID_CHAINCODE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.MVCC_READ_CONFLICT;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.state.Height;
import java.util.List;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.SignaturePolicy;
import org.hyperledger.fabric.protos.common.SignaturePolicy.NOutOf;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeValidationInfo;
import org.hyperledger.fabric.protos.peer.lifecycle.StateData;
import org.junit.jupiter.api.Test;

/** A transaction needs the signatures that the policies of its keys ask for. */
class EndorsementTest {
    private static final CollectionConfigPackage NO_COLLECTIONS = CollectionConfigPackage.getDefaultInstance();

    private final HandmadeChannel channel = new HandmadeChannel().with("shop");

    private TxValidationCode code(TransactionDraft draft, SigningIdentity... endorsers) {
        return channel.codes(draft.endorsedBy(List.of(endorsers))).get(0);
    }

    private TransactionDraft writing(String chaincode) {
        return channel.draft(chaincode, ChaincodeChanges.of(chaincode).write("key", "value"));
    }

    @Test
    void countsEachIdentityOnce() {
        channel.with(
                "two",
                Policies.of(outOf(2, a(MSPRoleType.MEMBER, "Org1MSP"), a(MSPRoleType.MEMBER, "Org1MSP"))),
                NO_COLLECTIONS);

        assertThat(code(writing("two"), PEER1, PEER1)).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
        assertThat(code(writing("two"), PEER1, OTHER_PEER1)).isEqualTo(VALID);
    }

    @Test
    void assignsEndorsersInTheirOrderWithoutGoingBack() {
        channel.with(
                "strict",
                Policies.of(outOf(2, a(MSPRoleType.MEMBER, "Org1MSP"), a(MSPRoleType.ADMIN, "Org1MSP"))),
                NO_COLLECTIONS);

        assertThat(code(writing("strict"), ADMIN1, PEER1)).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
        assertThat(code(writing("strict"), PEER1, ADMIN1)).isEqualTo(VALID);
    }

    @Test
    void letsAGoodEndorsementFollowABadOneOfTheSameEndorser() {
        TransactionDraft draft = writing("shop");
        ByteString response = draft.response();
        Endorsement bad = Endorsement.newBuilder()
                .setEndorser(PEER1.serialized())
                .setSignature(PEER1.sign(response))
                .build();

        assertThat(channel.codes(draft.submitted(ChaincodeEndorsedAction.newBuilder()
                        .setProposalResponsePayload(response)
                        .addEndorsements(bad)
                        .addEndorsements(endorsement(PEER1, response))
                        .addEndorsements(endorsement(PEER2, response))
                        .build())))
                .containsExactly(VALID);
    }

    private static Endorsement endorsement(SigningIdentity endorser, ByteString response) {
        return Endorsement.newBuilder()
                .setEndorser(endorser.serialized())
                .setSignature(endorser.sign(response.concat(endorser.serialized())))
                .build();
    }

    @Test
    void asksEveryChaincodeThatIsWrittenAndNotThoseThatAreRead() {
        channel.with("lax", Policies.of(memberOf("Org1MSP")), NO_COLLECTIONS);
        ChaincodeChanges lax = ChaincodeChanges.of("lax").write("key", "value");

        assertThat(code(channel.draft("lax", lax, ChaincodeChanges.of("shop").write("key", "value")), PEER1))
                .isEqualTo(ENDORSEMENT_POLICY_FAILURE);
        assertThat(code(channel.draft("lax", lax, ChaincodeChanges.of("shop").read("key", null)), PEER1))
                .isEqualTo(VALID);
        assertThat(code(channel.draft("lax", lax, ChaincodeChanges.of("nowhere").read("key", null)), PEER1))
                .isEqualTo(VALID);
    }

    @Test
    void asksTheInvokedChaincodeEvenIfNothingIsWritten() {
        assertThat(code(channel.draft("shop"), PEER1)).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
        assertThat(code(channel.draft("shop"), PEER1, PEER2)).isEqualTo(VALID);
    }

    @Test
    void knowsNoUndefinedAndNoSystemChaincodes() {
        for (String name : List.of("nowhere", "lscc", "cscc", "qscc", "vscc", "escc", "shop$$hcollection")) {
            assertThat(code(writing(name), PEER1, PEER2)).as(name).isEqualTo(INVALID_CHAINCODE);
            assertThat(code(channel.draft("shop", ChaincodeChanges.of(name).write("key", "value")), PEER1, PEER2))
                    .as("a write to " + name)
                    .isEqualTo(INVALID_CHAINCODE);
        }
        assertThat(code(channel.draft("shop", ChaincodeChanges.of("").write("key", "value")), PEER1, PEER2))
                .isEqualTo(INVALID_CHAINCODE);
    }

    @Test
    void judgesABlockByTheDefinitionsBeforeIt() {
        ChaincodeChanges laxer = DefinitionChanges.define(
                "shop", 2, Policies.of(memberOf("Org1MSP")).toByteString(), NO_COLLECTIONS);
        Envelope definition = channel.endorsed(DefinitionChanges.LIFECYCLE, laxer);
        TransactionDraft simulated = channel.draft(
                "shop",
                ChaincodeChanges.of(DefinitionChanges.LIFECYCLE)
                        .read(DefinitionChanges.sequenceKey("shop"), new Height(1, 0)));

        assertThat(channel.codes(
                        definition,
                        writing("shop").endorsedBy(List.of(PEER1)),
                        simulated.endorsedBy(List.of(PEER1, PEER2))))
                .containsExactly(VALID, ENDORSEMENT_POLICY_FAILURE, MVCC_READ_CONFLICT);
        assertThat(code(writing("shop"), PEER1)).isEqualTo(VALID);
    }

    @Test
    void isSatisfiedByNobodyWhereAPolicyMakesNoSense() {
        ApplicationPolicy nowhere = ApplicationPolicy.newBuilder()
                .setChannelConfigPolicyReference("/Channel")
                .build();
        channel.with("unnamed", nowhere, NO_COLLECTIONS);
        channel.with(
                "unknown",
                MAJORITY.toBuilder()
                        .setChannelConfigPolicyReference("/Channel/Nothing")
                        .build(),
                NO_COLLECTIONS);
        channel.with(
                "stranger",
                Policies.of(outOf(0).toBuilder()
                        .setRule(SignaturePolicy.newBuilder().setSignedBy(3))
                        .build()),
                NO_COLLECTIONS);

        for (String chaincode : List.of("unnamed", "unknown", "stranger")) {
            assertThat(code(writing(chaincode), PEER1, PEER2)).as(chaincode).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
        }
    }

    @Test
    void evaluatesPoliciesThatAreNestedAsDeepAsGoReadsThem() {
        ByteString rule = SignaturePolicy.newBuilder().setSignedBy(0).build().toByteString();
        ByteString one = NOutOf.newBuilder().setN(1).build().toByteString();
        for (int level = 0; level < 4_000; level++) {
            ByteString outOf = one.concat(Fields.serialise(NOutOf.RULES_FIELD_NUMBER, rule));
            rule = Fields.serialise(SignaturePolicy.N_OUT_OF_FIELD_NUMBER, outOf);
        }
        ByteString envelope = memberOf("Org1MSP").toBuilder()
                .clearRule()
                .build()
                .toByteString()
                .concat(Fields.serialise(SignaturePolicyEnvelope.RULE_FIELD_NUMBER, rule));
        channel.with(
                "deep", Fields.serialise(ApplicationPolicy.SIGNATURE_POLICY_FIELD_NUMBER, envelope), NO_COLLECTIONS);

        assertThat(code(writing("deep"), PEER1)).isEqualTo(VALID);
        assertThat(code(writing("deep"), PEER2)).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
    }

    @Test
    void hasNoCodeForADefinitionThatCannotBeRead() {
        String fields = "namespaces/fields/shop/";
        channel.commit(channel.endorsed(
                DefinitionChanges.LIFECYCLE,
                ChaincodeChanges.of(DefinitionChanges.LIFECYCLE)
                        .write(
                                fields + "Sequence",
                                StateData.newBuilder().setString("two").build().toByteString())));

        assertThatThrownBy(() -> channel.commit(writing("shop").endorsedBy(List.of(PEER1, PEER2))))
                .isInstanceOf(UndecidableException.class)
                .hasMessageContaining("shop")
                .hasMessageContaining("Sequence");
    }

    @Test
    void hasNoCodeForAnotherValidationPlugin() {
        ByteString plugin = ChaincodeValidationInfo.newBuilder()
                .setValidationPlugin("ours")
                .setValidationParameter(MAJORITY.toByteString())
                .build()
                .toByteString();
        channel.commit(channel.endorsed(
                DefinitionChanges.LIFECYCLE,
                ChaincodeChanges.of(DefinitionChanges.LIFECYCLE)
                        .write(
                                "namespaces/fields/shop/ValidationInfo",
                                StateData.newBuilder().setBytes(plugin).build().toByteString())));

        assertThatThrownBy(() -> channel.commit(writing("shop").endorsedBy(List.of(PEER1, PEER2))))
                .isInstanceOf(UndecidableException.class)
                .hasMessageContaining("'ours'");
    }

    @Test
    void hasNoCodeUnderTheRulesOfFabric1() {
        channel.with("shop");
        Envelope configuration = channel.applicationCapability("V1_4_2");
        assertThat(channel.codes(configuration)).containsExactly(TxValidationCode.VALID);

        assertThatThrownBy(() -> channel.commit(writing("shop").endorsedBy(List.of(PEER1, PEER2))))
                .isInstanceOf(UndecidableException.class)
                .hasMessageContaining("V1_4_2");
    }
}
