package dev.grapevine.chaincode.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.OfflineEndorser;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.chaincode.proposal.Access;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.proto.Rejection;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LifecycleChaincodeTest implements Access {
    private final OfflineEndorser peer = new OfflineEndorser(1 << 20);

    @Test
    void aChaincodeThatCallsFromAnotherChannelNeedsTheRightInTheCalledChannel() {
        UnpackedProposal here = UnpackedProposal.unpack(OfflineEndorser.proposal("shop"));
        UnpackedProposal elsewhere = new UnpackedProposal(
                here.signed(),
                "elsewhere",
                here.transactionId(),
                here.chaincode(),
                here.input(),
                here.header(),
                here.signature(),
                here.headers(),
                here.payload(),
                false,
                Optional.empty());

        try (Simulator simulator = new Simulator(peer.moment(), here.transactionId())) {
            Response response = peer.lifecycle(this)
                    .call(
                            elsewhere,
                            List.of(ByteString.copyFromUtf8("QueryChaincodeDefinitions"), ByteString.EMPTY),
                            peer.config(),
                            simulator)
                    .join();

            assertThat(response.getMessage()).endsWith("failed ACL check: no writer of " + OfflineEndorser.CHANNEL);
        }
    }

    @Test
    void aCollectionWhosePolicyNamesAPrincipalThatItLacksIsNotApproved() {
        SignaturePolicyEnvelope.Builder members = SignaturePolicyEnvelope.newBuilder();
        members.getRuleBuilder().setSignedBy(0);

        Answer answer = approveCollectionOf(members.build());

        assertThat(answer.endorsed()).isFalse();
        assertThat(answer.response().getMessage())
                .endsWith(
                        "invalid member org policy for collection 'prices': a rule names principal 0, but there are 0");
    }

    @ParameterizedTest
    @CsvSource({"OrdererMSP, false", "StrangerMSP, true"})
    void anyMspOfTheChannelMayBeAMemberOfACollection(String mspId, boolean isRefused) {
        SignaturePolicyEnvelope members =
                SignaturePolicy.outOf(1, List.of(SignaturePolicy.role(mspId, MSPRoleType.MEMBER)));

        String message = approveCollectionOf(members).response().getMessage();

        assertThat(message.contains("is not part of the channel")).as(message).isEqualTo(isRefused);
    }

    private Answer approveCollectionOf(SignaturePolicyEnvelope members) {
        var definition = ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                .setName("shop")
                .setVersion("1")
                .setSequence(1);
        definition
                .getCollectionsBuilder()
                .addConfigBuilder()
                .getStaticCollectionConfigBuilder()
                .setName("prices")
                .getMemberOrgsPolicyBuilder()
                .setSignaturePolicy(members);
        return peer.propose(OfflineEndorser.proposal(
                        "_lifecycle",
                        ByteString.copyFromUtf8("ApproveChaincodeDefinitionForMyOrg"),
                        definition.build().toByteString()))
                .join();
    }

    /** The caller belongs to the channel "elsewhere" alone. */
    @Override
    public Optional<Rejection> checkRight(String channel, String resource, ByteString identity) {
        return channel.equals("elsewhere")
                ? Optional.empty()
                : Optional.of(new Rejection("stranger", "no writer of " + channel));
    }

    @Override
    public Optional<Rejection> checkMember(String channel, SignedData caller) {
        return checkRight(channel, "", caller.identity());
    }

    @Override
    public Optional<Rejection> checkLocalAdmin(SignedData caller) {
        return checkMember("", caller);
    }
}
