package dev.grapevine.devnet.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.chaincode.deploy.PolicyText;
import java.io.IOException;
import java.util.List;
import org.hyperledger.fabric.protos.peer.ApplicationPolicy;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.junit.jupiter.api.Test;

class DefinitionRulesTest {
    private static List<String> check(String policy, int requiredPeers, String... peers) throws IOException {
        ApplicationPolicy endorsement = PolicyText.endorsement(policy);
        ApproveChaincodeDefinitionForMyOrgArgs.Builder definition = ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                .setName("assets")
                .setValidationParameter(endorsement.toByteString());
        definition
                .getCollectionsBuilder()
                .addConfigBuilder()
                .getStaticCollectionConfigBuilder()
                .setName("secrets")
                .setRequiredPeerCount(requiredPeers)
                .setEndorsementPolicy(endorsement)
                .getMemberOrgsPolicyBuilder()
                .setSignaturePolicy(PolicyText.endorsement("OR('A.member')").getSignaturePolicy());
        return new DefinitionRules(definition.build(), "trade", List.of("A", "B", "C"), List.of(peers))
                .findings().stream().map(Finding::toString).toList();
    }

    @Test
    void aPolicyMayNameAnMspOfAnotherChannelButNoUnknownOne() throws IOException {
        assertThat(check("OR('A.peer', 'C.peer')", 0, "A", "B")).isEmpty();
        assertThat(check("/Channel/Application/Endorsement", 0, "A", "B")).isEmpty();
        assertThat(check("OR('A.peer', 'D.peer', 'D.admin')", 0, "A", "B"))
                .containsExactly(
                        "trade UNKNOWN_MSP assets: The endorsement policy names D, which does not exist. The MSP IDs are A, B, C.",
                        "trade UNKNOWN_MSP assets: The endorsement policy of collection secrets names D, which does not exist. The MSP IDs are A, B, C.");
    }

    @Test
    void onlyTheMembersOtherPeersCountForACollection() throws IOException {
        assertThat(check("OR('A.peer')", 1, "A", "A", "B")).isEmpty();
        assertThat(check("OR('A.peer')", 1, "A", "B", "B"))
                .singleElement()
                .asString()
                .startsWith("trade TOO_FEW_PEERS assets: The collection secrets has a requiredPeerCount of 1");
    }
}
