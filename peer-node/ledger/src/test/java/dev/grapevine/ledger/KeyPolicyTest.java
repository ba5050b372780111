package dev.grapevine.ledger;

import static dev.grapevine.ledger.HandmadeChannel.MAJORITY;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static dev.grapevine.ledger.Policies.collection;
import static dev.grapevine.ledger.Policies.memberOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.DUPLICATE_TXID;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.ENDORSEMENT_POLICY_FAILURE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.MVCC_READ_CONFLICT;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.state.Height;
import java.util.List;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataEntry;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWrite;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVMetadataWriteHash;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

/** Policies of single keys and of collections. */
class KeyPolicyTest {
    private static final ByteString ORG2 = Policies.keyPolicy(memberOf("Org2MSP"));

    private final HandmadeChannel channel = new HandmadeChannel()
            .with(
                    "shop",
                    MAJORITY,
                    Policies.collections(
                            collection("plain"),
                            collection("lax").setEndorsementPolicy(Policies.of(memberOf("Org1MSP")))));

    private static ChaincodeChanges shop() {
        return ChaincodeChanges.of("shop");
    }

    private TxValidationCode code(ChaincodeChanges changes, SigningIdentity... endorsers) {
        return channel.codes(channel.draft("shop", changes).endorsedBy(List.of(endorsers)))
                .get(0);
    }

    private void commit(ChaincodeChanges changes) {
        assertThat(code(changes, PEER1, PEER2)).isEqualTo(VALID);
    }

    @Test
    void replacesThePolicyOfTheChaincodeForItsKeyOnly() {
        commit(shop().write("own", "1").write("other", "1").setPolicy("own", ORG2));

        assertThat(code(shop().write("own", "2"), PEER1)).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
        assertThat(code(shop().write("own", "2"), PEER2)).isEqualTo(VALID);
        assertThat(code(shop().write("own", "3").write("other", "2"), PEER2)).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
    }

    @Test
    void decidesOverItsOwnChangeAndRemoval() {
        commit(shop().write("own", "1").setPolicy("own", ORG2));
        ChaincodeChanges removal = shop();
        removal.keys().addMetadataWrites(KVMetadataWrite.newBuilder().setKey("own"));

        assertThat(code(removal, PEER1)).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
        assertThat(code(removal, PEER2)).isEqualTo(VALID);
        assertThat(code(shop().write("own", "2"), PEER2)).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
        assertThat(channel.entry("shop", "own").metadata()).isEqualTo(ByteString.EMPTY);
    }

    @Test
    void keepsLaterTransactionsOfTheBlockFromTheKeyEvenIfItsChangeFails() {
        commit(shop().write("own", "1").write("read", "1"));
        Envelope stale =
                channel.endorsed("shop", shop().read("read", new Height(9, 9)).setPolicy("own", ORG2));
        Envelope write = channel.endorsed("shop", shop().write("own", "2"));

        assertThat(channel.codes(stale, write)).containsExactly(MVCC_READ_CONFLICT, ENDORSEMENT_POLICY_FAILURE);
    }

    @Test
    void ignoresChangesByTransactionsThatWereNeverEndorsedOrNeverJudged() {
        commit(shop().write("own", "1"));
        TransactionDraft change = channel.draft("shop", shop().setPolicy("own", ORG2));
        Envelope write = channel.endorsed("shop", shop().write("own", "2"));
        assertThat(channel.codes(change.endorsedBy(List.of(PEER1)), write))
                .containsExactly(ENDORSEMENT_POLICY_FAILURE, VALID);

        Envelope again = channel.endorsed("shop", shop().write("own", "3"));
        assertThat(channel.codes(change.endorsedBy(List.of(PEER1, PEER2)), again))
                .containsExactly(DUPLICATE_TXID, VALID);
    }

    @Test
    void isSatisfiedByNobodyIfItIsNoPolicy() {
        commit(shop().write("own", "1").setPolicy("own", ByteString.copyFromUtf8("\u0001 no message")));

        assertThat(code(shop().write("own", "2"), PEER1, PEER2)).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
    }

    @Test
    void followsTheLastOfSeveralEntriesAndNoneOfAnotherName() {
        ChaincodeChanges changes = shop().write("own", "1");
        changes.keys()
                .addMetadataWrites(KVMetadataWrite.newBuilder()
                        .setKey("own")
                        .addEntries(entry("VALIDATION_PARAMETER", Policies.keyPolicy(memberOf("Org1MSP"))))
                        .addEntries(entry("VALIDATION_PARAMETER", ORG2))
                        .addEntries(entry("ANOTHER", Policies.keyPolicy(memberOf("Org1MSP")))));
        commit(changes);

        assertThat(code(shop().write("own", "2"), PEER1)).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
        assertThat(code(shop().write("own", "2"), PEER2)).isEqualTo(VALID);
    }

    private static KVMetadataEntry.Builder entry(String name, ByteString value) {
        return KVMetadataEntry.newBuilder().setName(name).setValue(value);
    }

    @Test
    void asksTheCollectionWhereItHasAPolicyAndElseTheChaincode() {
        assertThat(code(shop().writePrivate("lax", "key", "1"), PEER1)).isEqualTo(VALID);
        assertThat(code(shop().writePrivate("lax", "key", "2"), PEER2)).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
        assertThat(code(shop().writePrivate("plain", "key", "1"), PEER1)).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
        assertThat(code(shop().writePrivate("lax", "key", "3").write("key", "1"), PEER1))
                .isEqualTo(ENDORSEMENT_POLICY_FAILURE);
    }

    @Test
    void givesEachOrganisationACollectionOfItsOwn() {
        assertThat(code(shop().writePrivate("_implicit_org_Org1MSP", "key", "1"), PEER1))
                .isEqualTo(VALID);
        assertThat(code(shop().writePrivate("_implicit_org_Org1MSP", "key", "1"), PEER2))
                .isEqualTo(ENDORSEMENT_POLICY_FAILURE);
        assertThat(code(shop().writePrivate("_implicit_org_Org9MSP", "key", "1"), PEER1, PEER2))
                .isEqualTo(ENDORSEMENT_POLICY_FAILURE);
        assertThat(code(shop().writePrivate("_implicit_org_", "key", "1"), PEER1, PEER2))
                .isEqualTo(ENDORSEMENT_POLICY_FAILURE);
    }

    @Test
    void refusesWritesToCollectionsThatDoNotExist() {
        assertThat(code(shop().writePrivate("nowhere", "key", "1"), PEER1, PEER2))
                .isEqualTo(ENDORSEMENT_POLICY_FAILURE);
    }

    @Test
    void guardsHashedKeysLikePublicOnes() {
        ChaincodeChanges changes = shop().writePrivate("plain", "own", "1");
        changes.hashes("plain")
                .addMetadataWrites(KVMetadataWriteHash.newBuilder()
                        .setKeyHash(Sha256.of(ByteString.copyFromUtf8("own")))
                        .addEntries(entry("VALIDATION_PARAMETER", ORG2)));
        commit(changes);

        assertThat(code(shop().writePrivate("plain", "own", "2"), PEER1)).isEqualTo(ENDORSEMENT_POLICY_FAILURE);
        assertThat(code(shop().writePrivate("plain", "own", "2"), PEER2)).isEqualTo(VALID);
    }
}
