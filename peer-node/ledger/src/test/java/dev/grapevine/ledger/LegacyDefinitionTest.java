package dev.grapevine.ledger;

import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static dev.grapevine.ledger.Policies.collection;
import static dev.grapevine.ledger.Policies.collections;
import static dev.grapevine.ledger.Policies.memberOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.ENDORSEMENT_POLICY_FAILURE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.INVALID_CHAINCODE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.definition.CollectionHistory;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.List;
import org.hyperledger.fabric.protos.peer.ChaincodeData;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

/** A chaincode that was instantiated with lscc stays in force under V2_0 until it is defined again. */
class LegacyDefinitionTest {
    private static final ByteString BY_ORG2 = memberOf("Org2MSP").toByteString();

    /** Defining lscc as an ordinary chaincode lets a transaction under V2_0 write what lscc once wrote. */
    private final HandmadeChannel channel = new HandmadeChannel().with("lscc");

    private static ChaincodeChanges instantiation(String plugin, ByteString policy) {
        ByteString data = ChaincodeData.newBuilder()
                .setName("old")
                .setVersion("1")
                .setVscc(plugin)
                .build()
                .toByteString();
        return ChaincodeChanges.of("lscc")
                .write("old", data.concat(Fields.serialise(ChaincodeData.POLICY_FIELD_NUMBER, policy)));
    }

    private ValidatedBlock commit(ChaincodeChanges ofLscc) {
        return channel.commit(channel.endorsed("lscc", ofLscc));
    }

    private TxValidationCode code(ChaincodeChanges changes, SigningIdentity endorser) {
        return channel.codes(channel.draft("old", changes).endorsedBy(List.of(endorser)))
                .get(0);
    }

    private TxValidationCode write(SigningIdentity endorser) {
        return code(ChaincodeChanges.of("old").write("key", "value"), endorser);
    }

    @Test
    void itsPolicyAppliesUntilTheChaincodeIsDefinedAgain() {
        commit(instantiation("vscc", BY_ORG2));
        assertThat(List.of(write(PEER1), write(PEER2))).containsExactly(ENDORSEMENT_POLICY_FAILURE, VALID);

        channel.with("old", Policies.of(memberOf("Org1MSP")), CollectionConfigPackage.getDefaultInstance());
        assertThat(List.of(write(PEER1), write(PEER2))).containsExactly(VALID, ENDORSEMENT_POLICY_FAILURE);
    }

    @Test
    void withoutAPolicyOrAPluginTheChaincodeIsInvalid() {
        commit(instantiation("vscc", ByteString.EMPTY));
        assertThat(write(PEER2)).isEqualTo(INVALID_CHAINCODE);

        commit(instantiation("", BY_ORG2));
        assertThat(write(PEER2)).isEqualTo(INVALID_CHAINCODE);
    }

    @Test
    void aMalformedPolicyIsSatisfiedByNobody() {
        commit(instantiation("vscc", ByteString.fromHex("ff")));

        assertThat(write(PEER2)).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
    }

    @Test
    void itsCollectionsHaveTheChaincodesPolicyAndExpire() {
        ByteString defined = collections(collection("secret").setBlockToLive(1)).toByteString();
        ValidatedBlock block = commit(instantiation("vscc", BY_ORG2).write("old~collection", defined));
        assertThat(block.collections())
                .containsExactly(new CollectionHistory.Change(ByteString.copyFromUtf8("old"), defined));

        ChaincodeChanges secret = ChaincodeChanges.of("old").writePrivate("secret", "key", "value");
        assertThat(code(secret, PEER2)).isEqualTo(VALID);
        assertThat(code(secret, PEER1)).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
        assertThat(channel.entry("old", "secret", "key")).isNotNull();
        write(PEER2);
        assertThat(channel.entry("old", "secret", "key")).isNull();
    }

    @Test
    void anUpgradeRepeatsTheCollectionsInTheHistory() {
        ByteString defined = collections(collection("secret")).toByteString();
        commit(instantiation("vscc", BY_ORG2).write("old~collection", defined));

        assertThat(commit(instantiation("vscc", BY_ORG2)).collections())
                .containsExactly(new CollectionHistory.Change(ByteString.copyFromUtf8("old"), defined));
    }
}
