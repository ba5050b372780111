package dev.grapevine.crypto.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.MspId;
import java.util.List;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.hyperledger.fabric.protos.common.ImplicitMetaPolicy;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.Policy.PolicyType;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.junit.jupiter.api.Test;

class PolicyTreeTest {
    private static final List<Signatory> MEMBER = List.of(principal -> true);
    private static final SignaturePolicyEnvelope ANY_MEMBER =
            SignaturePolicy.outOf(1, List.of(SignaturePolicy.role("Org1MSP", MSPRoleType.MEMBER)));

    private static ConfigGroup.Builder group(PolicyType type, ByteString readers) {
        ConfigPolicy.Builder policy = ConfigPolicy.newBuilder();
        policy.getPolicyBuilder().setType(type.getNumber()).setValue(readers);
        return ConfigGroup.newBuilder().putPolicies("Readers", policy.build());
    }

    private static PolicyTree tree(ConfigGroup.Builder group) {
        return PolicyTree.of("Channel", group.build()).value();
    }

    @Test
    void anAbsolutePathHasAnyOneByteAfterTheRoot() {
        PolicyTree tree = tree(group(PolicyType.SIGNATURE, ANY_MEMBER.toByteString()));

        assertThat(Stream.of(
                                "/Channel/Readers",
                                "/Channel-Readers",
                                "/Channel",
                                "/Channel\u0080Readers",
                                "/Channel//Readers")
                        .filter(name -> tree.find(name).isPresent()))
                .containsExactly("/Channel/Readers", "/Channel-Readers");
    }

    @Test
    void anUnknownRuleHoldsOnlyIfNoSubPolicyDoes() {
        ByteString unknown = ImplicitMetaPolicy.newBuilder()
                .setSubPolicy("Readers")
                .setRuleValue(9)
                .build()
                .toByteString();
        Policy readers = tree(group(PolicyType.IMPLICIT_META, unknown)
                        .putGroups(
                                "Org1",
                                group(PolicyType.SIGNATURE, ANY_MEMBER.toByteString())
                                        .build()))
                .policy("Readers");

        assertThat(readers.evaluate(List.of())).isEmpty();
        assertThat(readers.evaluate(MEMBER)).isPresent();
    }

    @Test
    void aDeeplyNestedPolicyStillNeedsItsSignature() {
        SignaturePolicyEnvelope.Builder nested = ANY_MEMBER.toBuilder();
        for (int depth = 0; depth < SignaturePolicy.MAX_DEPTH; depth++) {
            var inner = nested.getRule();
            nested.clearRule().getRuleBuilder().getNOutOfBuilder().setN(1).addRules(inner);
        }
        Policy deep =
                tree(group(PolicyType.SIGNATURE, nested.build().toByteString())).policy("Readers");

        assertThat(deep.demand()).isInstanceOf(Demand.TooDeep.class);
        assertThat(deep.evaluate(MEMBER)).isEmpty();
        assertThat(deep.evaluate(List.of())).isPresent();
    }

    @Test
    void onlyALargeMessageGetsAThreadAndItsFaultReachesTheCaller() {
        assertThat(DeepStack.call(1_999, Thread::currentThread)).isSameAs(Thread.currentThread());
        assertThat(DeepStack.call(2_000, Thread::currentThread)).isNotSameAs(Thread.currentThread());
        assertThatThrownBy(() -> DeepStack.call(() -> Integer.valueOf("none")))
                .isInstanceOf(NumberFormatException.class);
    }

    @Test
    void aPrincipalHasAnOrganisationOnlyIfItNamesOne() {
        assertThat(SignaturePolicy.organisation(ANY_MEMBER.getIdentities(0))).contains(new MspId("Org1MSP"));
        assertThat(SignaturePolicy.organisation(SignaturePolicy.role("", MSPRoleType.MEMBER)))
                .isEmpty();
    }
}
