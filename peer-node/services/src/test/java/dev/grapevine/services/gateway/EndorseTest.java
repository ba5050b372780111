package dev.grapevine.services.gateway;

import static dev.grapevine.services.gateway.TestGateway.ORG1;
import static dev.grapevine.services.gateway.TestGateway.ORG2;
import static dev.grapevine.services.gateway.TestGateway.failure;
import static dev.grapevine.services.gateway.TestGateway.refused;
import static dev.grapevine.services.gateway.TestGateway.success;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.TestProposal;
import dev.grapevine.services.gateway.TestGateway.Refused;
import dev.grapevine.services.plan.EndorsementPlan;
import io.grpc.Status.Code;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.gateway.EndorseRequest;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeCall;
import org.hyperledger.fabric.protos.peer.ChaincodeInterest;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The policy of these tests wants one peer of either organisation. */
class EndorseTest {
    private final List<ChaincodeInterest> interests = new ArrayList<>();

    @AutoClose
    private final TestGateway gateway;

    EndorseTest(@TempDir Path folder) throws IOException {
        gateway = new TestGateway(folder);
        gateway.plans = (channel, peers, interest) -> {
            interests.add(interest);
            return Verdict.accepted(plan(Map.of("Org1MSP", 1, "Org2MSP", 1)));
        };
    }

    /** A plan whose groups are the organisations of all peers there are. */
    @SafeVarargs
    private EndorsementPlan plan(Map<String, Integer>... layouts) {
        List<Map<String, Integer>> all = new ArrayList<>();
        for (Map<String, Integer> layout : layouts) {
            all.add(layout);
        }
        return new EndorsementPlan(
                gateway.ledger.peer.inChannel.stream()
                        .collect(Collectors.groupingBy(
                                peer -> peer.organisation().name())),
                all);
    }

    private static TestProposal proposal() {
        TestProposal proposal = new TestProposal("a writer", "kvstore", List.of(ByteString.copyFromUtf8("put")));
        proposal.channel.setChannelId(TestGateway.CHANNEL.name());
        return proposal;
    }

    private Envelope endorse(TestProposal proposal, String... organisations) {
        return gateway.client()
                .endorse(EndorseRequest.newBuilder()
                        .setProposedTransaction(proposal.signed())
                        .addAllEndorsingOrganizations(List.of(organisations))
                        .build())
                .getPreparedTransaction();
    }

    static ChaincodeActionPayload action(Envelope prepared) throws InvalidProtocolBufferException {
        Payload payload = Payload.parseFrom(prepared.getPayload());
        return ChaincodeActionPayload.parseFrom(
                Transaction.parseFrom(payload.getData()).getActions(0).getPayload());
    }

    private static List<String> endorsers(Envelope prepared) throws InvalidProtocolBufferException {
        return action(prepared).getAction().getEndorsementsList().stream()
                .map(Endorsement::getEndorser)
                .map(ByteString::toStringUtf8)
                .sorted()
                .toList();
    }

    @Test
    void collectsWhatThePolicyWantsAndPreparesTheTransaction() throws Exception {
        gateway.endorser(ORG1, 20, () -> success("done", "one"));
        gateway.endorser(ORG2, 20, () -> success("done", "two"));
        gateway.endorser(ORG2, 10, () -> success("done", "three"));
        TestProposal proposal = proposal();

        Envelope prepared = endorse(proposal);

        assertThat(endorsers(prepared)).containsExactly("one", "two");
        assertThat(gateway.asked).hasSize(2);
        assertThat(interests)
                .containsExactly(ChaincodeInterest.newBuilder()
                        .addChaincodes(ChaincodeCall.newBuilder().setName("kvstore"))
                        .build());
        assertThat(action(prepared).getAction().getProposalResponsePayload())
                .isEqualTo(success("done", "").getPayload());
        assertThat(TransactionParser.id(prepared.toByteString()).toStringUtf8()).isEqualTo(proposal.channel.getTxId());
    }

    @Test
    void chargesTheFirstEndorsementOnceAndRefusesOneWithoutRoom() throws Exception {
        String large = "x".repeat(100_000);
        gateway.endorser(ORG1, 20, () -> success(large, "one"));
        gateway.endorser(ORG2, 20, () -> success(large, "two"));
        endorse(proposal());
        assertThat(gateway.served.used()).isEqualTo(success(large, "one").getSerializedSize());
        gateway.served.open().add(gateway.served.limit());

        assertThatThrownBy(() -> endorse(proposal()))
                .hasMessageContainingAll("RESOURCE_EXHAUSTED", "too many large endorsements", "try again");
    }

    @Test
    void keepsAPlanForTheNextTransactionsUntilABlockComes() throws Exception {
        gateway.endorser(ORG1, 20, () -> success("done", "one"));
        gateway.endorser(ORG2, 20, () -> success("done", "two"));

        endorse(proposal());
        endorse(proposal());
        assertThat(interests).hasSize(1);
        gateway.ledger.commit(2);
        endorse(proposal());
        assertThat(interests).hasSize(2);
    }

    @Test
    void replacesEndorsersThatAreGoneOrFail() throws Exception {
        gateway.lostEndorser(ORG1, 30);
        gateway.endorser(ORG1, 20, () -> success("done", "one"));
        gateway.endorser(ORG2, 30, () -> failure(500, "chaincode did not start", ""));
        gateway.endorser(ORG2, 20, () -> success("done", "two"));

        assertThat(endorsers(endorse(proposal()))).containsExactly("one", "two");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replacesAnEndorserThatRefusesAnIncompleteResultOnlyByAGrapevinePeer(boolean isNamed) throws Exception {
        gateway.grapevineEndorser(ORG1, 30, () -> failure(500, "This peer serves no key history", ""));
        gateway.endorser(ORG1, 20, () -> success("incomplete", "go"));
        gateway.grapevineEndorser(ORG1, 10, () -> success("done", "one"));
        gateway.endorser(ORG2, 20, () -> success("done", "two"));

        Envelope prepared = isNamed ? endorse(proposal(), "Org1MSP") : endorse(proposal());

        assertThat(endorsers(prepared)).contains("one").doesNotContain("go");
    }

    @Test
    void takesAnotherCombinationWhenAGroupHasNoMore() throws Exception {
        gateway.endorser(ORG1, 20, () -> success("done", "one"));
        gateway.endorser(ORG2, 20, () -> success("another result", "two"));
        gateway.endorser(ORG1, 10, () -> success("done", "three"));
        gateway.plans = (channel, peers, interest) ->
                Verdict.accepted(plan(Map.of("Org1MSP", 1, "Org2MSP", 1), Map.of("Org1MSP", 2)));

        assertThat(endorsers(endorse(proposal()))).containsExactly("one", "three");
    }

    @Test
    void namesThoseWhoseResultsDiffer() throws Exception {
        gateway.endorser(ORG1, 20, () -> success("done", "one"));
        String other = gateway.endorser(ORG2, 20, () -> success("another result", "two"));

        Refused refused = refused(() -> endorse(proposal()));

        assertThat(refused.code()).isEqualTo(Code.ABORTED);
        assertThat(refused.message())
                .isEqualTo("failed to collect enough transaction endorsements, see attached details for more info");
        assertThat(refused.details())
                .containsExactly(ErrorDetail.newBuilder()
                        .setAddress(other)
                        .setMspId("Org2MSP")
                        .setMessage("ProposalResponsePayloads do not match")
                        .build());
    }

    @Test
    void tellsWhatTheChaincodeHasAgainstIt() throws Exception {
        String name = gateway.endorser(ORG1, 20, () -> failure(500, "the asset exists", "a result"));

        Refused refused = refused(() -> endorse(proposal()));

        assertThat(refused.code()).isEqualTo(Code.ABORTED);
        assertThat(refused.message()).isEqualTo("failed to endorse transaction, see attached details for more info");
        assertThat(refused.details())
                .containsExactly(ErrorDetail.newBuilder()
                        .setAddress(name)
                        .setMspId("Org1MSP")
                        .setMessage("chaincode response 500, the asset exists")
                        .build());
    }

    @Test
    void theClientMayNameTheOrganisations() throws Exception {
        gateway.endorser(ORG1, 20, () -> success("done", "one"));
        gateway.endorser(ORG2, 20, () -> success("done", "two"));

        assertThat(endorsers(endorse(proposal(), "Org2MSP"))).containsExactly("two");
        assertThat(interests).isEmpty();
        Refused refused = refused(() -> endorse(proposal(), "Org2MSP", "Org3MSP"));
        assertThat(refused.code()).isEqualTo(Code.UNAVAILABLE);
        assertThat(refused.message()).isEqualTo("failed to find any endorsing peers for org(s): Org3MSP");
    }

    @Test
    void transientDataGoesToMembersOfItsCollectionOnlyAndNotIntoTheTransaction() throws Exception {
        ChaincodeCall call = ChaincodeCall.newBuilder()
                .setName("kvstore")
                .addCollectionNames("secrets")
                .setNoPrivateReads(true)
                .build();
        ProposalResponse response = success("done", "one").toBuilder()
                .setInterest(ChaincodeInterest.newBuilder().addChaincodes(call))
                .build();
        gateway.endorser(ORG1, 20, () -> response);
        gateway.endorser(ORG2, 20, () -> success("done", "two"));

        Envelope prepared = endorse(proposal().withTransientData());

        assertThat(interests)
                .containsExactly(ChaincodeInterest.newBuilder()
                        .addChaincodes(call.toBuilder().setNoPrivateReads(false))
                        .build());
        assertThat(ChaincodeProposalPayload.parseFrom(action(prepared).getChaincodeProposalPayload())
                        .getTransientMapMap())
                .isEmpty();

        gateway.plans = (channel, peers, interest) -> interest.getChaincodes(0).getNoPrivateReads()
                ? Verdict.accepted(plan(Map.of("Org1MSP", 1, "Org2MSP", 1)))
                : Verdict.rejected("no-layout", "nobody of Org2MSP is in the collection");
        gateway.ledger.commit(2);
        Refused refused = refused(() -> endorse(proposal().withTransientData()));
        assertThat(refused.code()).isEqualTo(Code.FAILED_PRECONDITION);
        assertThat(refused.message()).contains("not in the distribution policy").contains("[secrets]");
    }

    @Test
    void transientDataStaysInItsOwnOrganisationIfThatHasNoEndorser() throws Exception {
        gateway.endorser(ORG2, 20, () -> success("done", "two"));

        Refused refused = refused(() -> endorse(proposal().withTransientData()));

        assertThat(refused.code()).isEqualTo(Code.FAILED_PRECONDITION);
        assertThat(refused.message()).contains("retry specifying endorsing organization(s) to protect transient data");
        assertThat(gateway.asked).isEmpty();
    }

    @Test
    void withoutAnEndorserOfItsOwnOrganisationAnyOfThePlanDoes() throws Exception {
        gateway.endorser(ORG2, 20, () -> success("done", "two"));
        gateway.plans = (channel, peers, interest) -> Verdict.accepted(plan(Map.of("Org2MSP", 1)));

        assertThat(endorsers(endorse(proposal()))).containsExactly("two");
    }

    /** Adds a peer of Org2 that does not respond, and that gossip declares dead as soon as it is asked. */
    private void dyingEndorser(CompletableFuture<ProposalResponse> response) throws IOException {
        int index = gateway.ledger.peer.inChannel.size();
        gateway.endorser(ORG2, 30, () -> {
            gateway.membership.left(gateway.ledger.peer.inChannel.get(index).member());
            return response.join();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @Timeout(20)
    void anEndorserThatGossipLosesIsReplacedDuringTheCall(boolean inItsGroup) throws Exception {
        CompletableFuture<ProposalResponse> never = new CompletableFuture<>();
        gateway.endorser(ORG1, 20, () -> success("done", "one"));
        dyingEndorser(never);
        gateway.endorser(inItsGroup ? ORG2 : ORG1, 10, () -> success("done", "two"));
        gateway.endorser(ORG1, 5, () -> success("done", "three"));
        gateway.plans = (channel, peers, interest) ->
                Verdict.accepted(plan(Map.of("Org1MSP", 1, "Org2MSP", 1), Map.of("Org1MSP", 3)));

        assertThat(endorsers(endorse(proposal()))).contains("one", "two").hasSize(inItsGroup ? 2 : 3);
        never.complete(ProposalResponse.getDefaultInstance());
    }

    @Test
    void theLateEndorsementOfAStalledPeerStillCounts() throws Exception {
        CompletableFuture<ProposalResponse> late = new CompletableFuture<>();
        gateway.endorser(ORG1, 20, () -> success("done", "one"));
        dyingEndorser(late);
        gateway.endorser(ORG2, 10, () -> {
            late.complete(success("done", "two"));
            return failure(500, "chaincode did not start", "");
        });

        assertThat(endorsers(endorse(proposal()))).containsExactly("one", "two");
    }

    @Test
    void aCachedPlanDoesNotHideAPeerThatHasReturned() throws Exception {
        gateway.endorser(ORG1, 20, () -> success("done", "one"));
        gateway.lostEndorser(ORG2, 20);
        refused(() -> endorse(proposal()));
        gateway.endorser(ORG2, 20, () -> success("done", "two"));

        assertThat(endorsers(endorse(proposal()))).containsExactly("one", "two");
    }

    @Test
    void anOverloadIsRetryableUnlessTheContractRefuses() throws Exception {
        String busy = gateway.endorser(ORG1, 20, () -> failure(500, "chaincode kvstore is busy; try again", ""));
        Refused overload = refused(() -> endorse(proposal()));
        assertThat(overload.code()).isEqualTo(Code.UNAVAILABLE);
        assertThat(overload.message()).isEqualTo("chaincode kvstore is busy; try again (endorser " + busy + ")");

        gateway.endorser(ORG1, 10, () -> failure(500, "sold out; try again", "a result"));
        assertThat(refused(() -> endorse(proposal())).code()).isEqualTo(Code.ABORTED);
    }

    @Test
    void aPeerInTwoGroupsCountsOnce() throws Exception {
        gateway.endorser(ORG1, 20, () -> success("done", "one"));
        gateway.endorser(ORG1, 10, () -> success("done", "two"));
        gateway.plans = (channel, peers, interest) -> Verdict.accepted(new EndorsementPlan(
                Map.of("members", peers, "auditors", peers.subList(0, 1)),
                List.of(Map.of("members", 1, "auditors", 1))));

        assertThat(endorsers(endorse(proposal()))).containsExactly("one", "two");
    }
}
