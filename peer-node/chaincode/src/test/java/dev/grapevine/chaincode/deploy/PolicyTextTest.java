package dev.grapevine.chaincode.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.hyperledger.fabric.protos.common.MSPRole;
import org.hyperledger.fabric.protos.common.SignaturePolicy;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyTextTest {
    private static String text(SignaturePolicy rule) {
        return rule.hasSignedBy()
                ? Integer.toString(rule.getSignedBy())
                : rule.getNOutOf().getN() + " of "
                        + rule.getNOutOf().getRulesList().stream()
                                .map(PolicyTextTest::text)
                                .toList();
    }

    @Test
    void numbersPrincipalsAsFabricDoes() {
        SignaturePolicyEnvelope policy = PolicyText.signatures(
                "AND('A.admin', or(\"B.peer\",'A.admin'), OutOf(2, 'org.c-1.client', 'D.member', 'E.orderer'))");

        assertThat(text(policy.getRule())).isEqualTo("3 of [5, 1 of [0, 1], 2 of [2, 3, 4]]");
        assertThat(policy.getIdentitiesList())
                .map(principal -> MSPRole.parseFrom(principal.getPrincipal()))
                .map(role -> role.getMspIdentifier() + " " + role.getRole())
                .containsExactly("B PEER", "A ADMIN", "org.c-1 CLIENT", "D MEMBER", "E ORDERER", "A ADMIN");
    }

    @Test
    void takesThePathOfAPolicyOfTheChannel() {
        assertThat(PolicyText.endorsement("/Channel/Application/Writers").getChannelConfigPolicyReference())
                .isEqualTo("/Channel/Application/Writers");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "'A.peer'",
                "AND()",
                "OR(A.peer)",
                "OR('A.boss')",
                "OR('A.peer'",
                "OR('A.peer') x",
                "OutOf(2, 'A.peer')"
            })
    void refusesWhatIsNoPolicy(String text) {
        assertThatThrownBy(() -> PolicyText.signatures(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the policy " + text);
    }
}
