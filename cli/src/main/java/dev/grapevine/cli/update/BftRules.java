package dev.grapevine.cli.update;

import static dev.grapevine.proto.RefusedException.require;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.Consenter;
import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.proto.RefusedException;
import java.util.List;
import org.hyperledger.fabric.protos.common.ConfigPolicy;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.Policy;
import org.hyperledger.fabric.protos.orderer.smartbft.Options;

/** The rules of a channel that has BFT orderers after the update. */
record BftRules(OrdererSection before, OrdererSection after) {
    void check(ChannelConfig next, Outlook outlook) throws RefusedException {
        if (before.consensusType().equals(OrdererRules.BFT)) {
            checkBlockValidation(next);
            checkRotation();
        } else {
            outlook.unchecked("the rules of a migration to BFT for consenters, options and the policy BlockValidation");
        }
        if (!before.consensusMetadata().equals(after.consensusMetadata())) {
            outlook.unchecked("whether the BFT orderers can run with the new options");
        }
        if (!before.consenters().equals(after.consenters())) {
            outlook.unchecked("whether enough consenters are running and reachable; afterwards the quorum is "
                    + quorum() + " of " + after.consenters().size());
        }
        for (Consenter consenter : after.consenters()) {
            if (!before.consenters().contains(consenter)) {
                KnownMember.of(consenter.identity(), KnownMember.Source.ORDERER)
                        .flatMap(member -> member.fault(next))
                        .ifPresent(why -> outlook.harm("the consenter " + Integer.toUnsignedString(consenter.id())
                                + " cannot sign blocks: " + why.detail()));
            }
        }
    }

    private int quorum() {
        int all = after.consenters().size();
        int faulty = (all - 1) / 3;
        return (all + faulty) / 2 + 1;
    }

    /** The orderers compare the policy's bytes, so an equivalent policy does not suffice. */
    private void checkBlockValidation(ChannelConfig next) throws RefusedException {
        List<MSPPrincipal> consenters = after.consenters().stream()
                .map(consenter -> MSPPrincipal.newBuilder()
                        .setPrincipalClassification(MSPPrincipal.Classification.IDENTITY)
                        .setPrincipal(consenter.identity())
                        .build())
                .toList();
        ByteString expected = SignaturePolicy.outOf(quorum(), consenters).toByteString();
        Policy policy = next.message()
                .getChannelGroup()
                .getGroupsOrThrow("Orderer")
                .getPoliciesOrDefault("BlockValidation", ConfigPolicy.getDefaultInstance())
                .getPolicy();
        require(
                policy.getType() == Policy.PolicyType.SIGNATURE_VALUE
                        && policy.getValue().equals(expected),
                OrdererRules.REFUSED,
                "the policy BlockValidation must demand " + quorum() + " of the " + consenters.size()
                        + " consenters, and list their identities in the order of the consenter mapping");
    }

    private void checkRotation() throws RefusedException {
        try {
            require(
                    Options.parseFrom(after.consensusMetadata()).getLeaderRotation() != Options.Rotation.ROTATION_ON,
                    OrdererRules.REFUSED,
                    "BFT orderers do not support leader rotation");
        } catch (InvalidProtocolBufferException e) {
            throw new RefusedException(OrdererRules.REFUSED, "the BFT options are malformed: " + e.getMessage());
        }
    }
}
