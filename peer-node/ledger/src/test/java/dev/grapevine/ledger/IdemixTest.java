package dev.grapevine.ledger;

import static dev.grapevine.ledger.HandmadeChannel.IDEMIX_CLIENT;
import static dev.grapevine.ledger.HandmadeChannel.PEER1;
import static dev.grapevine.ledger.HandmadeChannel.PEER2;
import static dev.grapevine.ledger.Policies.a;
import static dev.grapevine.ledger.Policies.outOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.ENDORSEMENT_POLICY_FAILURE;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.form.UndecidableException;
import java.util.List;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An Idemix MSP in the configuration stops validation only at a transaction whose code depends on one of its identities. */
class IdemixTest {
    private final HandmadeChannel channel = new HandmadeChannel();

    @BeforeEach
    void addTheOrganisation() {
        define("peers", MSPRoleType.PEER);
        define("members", MSPRoleType.MEMBER);
        assertThat(channel.codes(channel.idemixOrganisation())).containsExactly(VALID);
    }

    /** Either a peer of Org1MSP or this role of the Idemix MSP must endorse. */
    private void define(String chaincode, MSPRoleType role) {
        channel.with(
                chaincode,
                Policies.of(outOf(1, a(MSPRoleType.PEER, "Org1MSP"), a(role, HandmadeChannel.IDEMIX_MSP))),
                CollectionConfigPackage.getDefaultInstance());
    }

    private static ChaincodeChanges write(String chaincode) {
        return ChaincodeChanges.of(chaincode).write("key", "value");
    }

    private Envelope endorsed(ChaincodeChanges changes, String chaincode, SigningIdentity... endorsers) {
        return channel.draft(chaincode, changes).endorsedBy(List.of(endorsers));
    }

    @Test
    void transactionsOfX509IdentitiesAreValidated() {
        assertThat(channel.codes(
                        endorsed(write("members"), "members", PEER1), endorsed(write("members"), "members", PEER2)))
                .containsExactly(VALID, ENDORSEMENT_POLICY_FAILURE);
    }

    @Test
    void anIdemixCreatorStopsValidation() {
        assertThatThrownBy(() -> channel.commit(channel.byIdemixClient("peers", write("peers"))))
                .isInstanceOf(UndecidableException.class)
                .hasMessageContaining("creator of transaction 0 has an Idemix identity");
    }

    @Test
    void anIdemixEndorsementStopsValidationOnlyWhereItCouldCount() {
        assertThat(channel.codes(
                        endorsed(write("peers"), "peers", IDEMIX_CLIENT, PEER1),
                        endorsed(write("peers"), "peers", IDEMIX_CLIENT, PEER2)))
                .containsExactly(VALID, ENDORSEMENT_POLICY_FAILURE);

        assertThatThrownBy(() -> channel.commit(endorsed(write("members"), "members", IDEMIX_CLIENT)))
                .isInstanceOf(UndecidableException.class)
                .hasMessageContaining("Idemix identity of " + HandmadeChannel.IDEMIX_MSP);
    }

    @Test
    void theOrganisationHasAnImplicitCollection() {
        ChaincodeChanges secret = ChaincodeChanges.of("peers")
                .writePrivate("_implicit_org_" + HandmadeChannel.IDEMIX_MSP, "key", "value");

        assertThat(channel.codes(endorsed(secret, "peers", PEER1))).containsExactly(ENDORSEMENT_POLICY_FAILURE);
        assertThatThrownBy(() -> channel.commit(endorsed(secret, "peers", IDEMIX_CLIENT)))
                .isInstanceOf(UndecidableException.class);
    }
}
