package dev.grapevine.services.gateway;

import static dev.grapevine.services.gateway.TestGateway.ORG1;
import static dev.grapevine.services.gateway.TestGateway.ORG2;
import static dev.grapevine.services.gateway.TestGateway.failure;
import static dev.grapevine.services.gateway.TestGateway.refused;
import static dev.grapevine.services.gateway.TestGateway.success;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.grapevine.comm.grpc.admission.ProposalRefusal;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.services.TestProposal;
import dev.grapevine.services.VisiblePeer;
import dev.grapevine.services.gateway.TestGateway.Refused;
import dev.grapevine.state.Lag;
import io.grpc.Context;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Response;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EvaluateTest {
    @AutoClose
    private final TestGateway gateway;

    EvaluateTest(@TempDir Path folder) throws IOException {
        gateway = new TestGateway(folder);
    }

    private static TestProposal proposal(String chaincode, String... arguments) {
        TestProposal proposal = new TestProposal(
                "a writer",
                chaincode,
                List.of(arguments).stream().map(ByteString::copyFromUtf8).toList());
        proposal.channel.setChannelId(TestGateway.CHANNEL.name());
        return proposal;
    }

    private Response evaluate(TestProposal proposal, String... organisations) {
        return gateway.client()
                .evaluate(EvaluateRequest.newBuilder()
                        .setProposedTransaction(proposal.signed())
                        .addAllTargetOrganizations(List.of(organisations))
                        .build())
                .getResult();
    }

    @Test
    void asksItsOwnOrganisationFirstAndThereTheHighestPeer() throws Exception {
        gateway.endorser(ORG2, 30, () -> success("other", ""));
        gateway.endorser(ORG1, 10, () -> success("lower", ""));
        gateway.endorser(ORG1, 20, () -> success("higher", ""));

        assertThat(evaluate(proposal("kvstore")).getPayload().toStringUtf8()).isEqualTo("higher");
        assertThat(evaluate(proposal("kvstore"), "Org2MSP").getPayload().toStringUtf8())
                .isEqualTo("other");
    }

    @Test
    void asksAnUnreadyPeerOnlyIfTheOthersAreFarBehind() throws Exception {
        gateway.endorser(ORG1, 500, () -> success("unready", ""));
        gateway.ledger.peer.inChannel.replaceAll(peer -> new VisiblePeer(
                peer.member(), peer.organisation(), peer.height(), peer.chaincodes(), peer.signed(), true));
        gateway.endorser(ORG1, 20, () -> success("far behind", ""));
        assertThat(evaluate(proposal("kvstore")).getPayload().toStringUtf8()).isEqualTo("unready");

        gateway.endorser(ORG1, 490, () -> success("ready", ""));
        assertThat(evaluate(proposal("kvstore")).getPayload().toStringUtf8()).isEqualTo("ready");
    }

    @Test
    void aPeerThatKnowsItsStateToBeOutdatedPrefersThePeersThatAreAhead() throws Exception {
        gateway.ledger.channels.find(TestGateway.CHANNEL).orElseThrow().setLag(Lag.UNSERVED);
        gateway.endorser(ORG1, 1, () -> success("outdated too", ""));

        TestGateway.Refused refusal = TestGateway.refused(() -> evaluate(proposal("kvstore")));
        assertThat(refusal.code()).isEqualTo(Status.Code.UNAVAILABLE);
        assertThat(refusal.message()).contains("is outdated");

        gateway.endorser(ORG2, 1_000_000, () -> success("current", ""));
        assertThat(evaluate(proposal("kvstore")).getPayload().toStringUtf8()).isEqualTo("current");
    }

    @Test
    void looksForNewPeersTenTimesASecond() throws Exception {
        gateway.endorser(ORG1, 10, () -> success("old", ""));
        evaluate(proposal("kvstore"));
        Instant looked = gateway.now;
        gateway.endorser(ORG1, 20, () -> success("new", ""));

        gateway.now = looked.plusMillis(99);
        assertThat(evaluate(proposal("kvstore")).getPayload().toStringUtf8()).isEqualTo("old");

        gateway.now = looked.plusMillis(100);
        assertThat(evaluate(proposal("kvstore")).getPayload().toStringUtf8()).isEqualTo("new");
    }

    @Test
    void asksTheNextPeerWhenOneIsGoneOrCannotRunTheChaincode() throws Exception {
        gateway.lostEndorser(ORG1, 30);
        gateway.endorser(ORG1, 20, () -> failure(500, "chaincode did not start", ""));
        gateway.endorser(ORG2, 10, () -> success("answer", ""));

        assertThat(evaluate(proposal("kvstore")).getPayload().toStringUtf8()).isEqualTo("answer");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "endorse requests are blocked while ledgers are being rebuilt",
                "too many requests for /protos.Endorser, exceeding concurrency limit (2500)",
                "error validating proposal: access denied: channel [recorded] creator org unknown, creator is"
                        + " malformed",
                "request unauthorized due to incorrect timestamp 2026-01-01, peer time 2025-01-01",
            })
    void asksTheNextPeerWhenOneRefusesForReasonsOfItsOwn(String reason) throws Exception {
        gateway.endorser(ORG1, 20, () -> {
            throw Status.UNKNOWN.withDescription(reason).asRuntimeException();
        });
        gateway.endorser(ORG1, 10, () -> success("answer", ""));

        assertThat(evaluate(proposal("kvstore")).getPayload().toStringUtf8()).isEqualTo("answer");
    }

    @Test
    void theErrorOfAnUnfitEndorserReachesTheClientAsItsResponseWould() throws Exception {
        String cause = "channel lab has forked; try another peer";
        gateway.endorser(ORG1, 20, () -> {
            throw Status.ABORTED.withDescription(cause).asRuntimeException();
        });

        TestGateway.Refused refusal = TestGateway.refused(() -> evaluate(proposal("kvstore")));

        assertThat(refusal.code()).isEqualTo(Status.Code.ABORTED);
        assertThat(refusal.details()).extracting(ErrorDetail::getMessage).containsExactly(cause);
    }

    @Test
    void readsNoAnswerThatIsMadeToFillItsMemory() throws Exception {
        UnknownFieldSet.Field.Builder many = UnknownFieldSet.Field.newBuilder();
        LongStream.range(0, 100_000).forEach(many::addVarint);
        UnknownFieldSet unknown =
                UnknownFieldSet.newBuilder().addField(100, many.build()).build();
        gateway.endorser(
                ORG1,
                20,
                () -> success("too much", "").toBuilder()
                        .setUnknownFields(unknown)
                        .build());
        gateway.endorser(ORG1, 10, () -> success("answer", ""));

        assertThat(evaluate(proposal("kvstore")).getPayload().toStringUtf8()).isEqualTo("answer");
    }

    @Test
    void whatAChaincodeOrThePeersChecksSayIsFinal() throws Exception {
        String name = gateway.endorser(ORG1, 20, () -> failure(500, "no such asset", "a result"));
        gateway.endorser(ORG1, 10, () -> success("answer", ""));

        Refused byChaincode = refused(() -> evaluate(proposal("kvstore")));

        assertThat(byChaincode.code()).isEqualTo(Code.UNKNOWN);
        assertThat(byChaincode.message())
                .isEqualTo("evaluate call to endorser returned error: chaincode response 500, no such asset");
        assertThat(byChaincode.details())
                .containsExactly(ErrorDetail.newBuilder()
                        .setAddress(name)
                        .setMspId("Org1MSP")
                        .setMessage("chaincode response 500, no such asset")
                        .build());

        gateway.endorser(ORG1, 30, () -> {
            throw Status.UNKNOWN.withDescription("duplicate transaction found").asRuntimeException();
        });
        assertThat(refused(() -> evaluate(proposal("kvstore"))).code()).isEqualTo(Code.FAILED_PRECONDITION);
    }

    @Test
    void asksTheOtherPeersOfTheOrganisationForAPrivateValueThatOneLacks() throws Exception {
        String lack =
                "GET_STATE failed: private data matching public hash version is not available. Public hash version = ";
        gateway.endorser(ORG1, 30, () -> failure(500, lack + "first", "a result"));
        gateway.endorser(ORG1, 20, () -> failure(500, lack + "second", "a result"));
        gateway.lostEndorser(ORG1, 15);
        gateway.endorser(ORG2, 40, () -> success("of another organisation", ""));

        Refused refused = refused(() -> evaluate(proposal("kvstore")));

        assertThat(refused.code()).isEqualTo(Code.UNKNOWN);
        assertThat(refused.message()).endsWith(lack + "first");
        assertThat(gateway.asked).hasSize(2);

        gateway.endorser(ORG1, 10, () -> success("the value", ""));
        assertThat(evaluate(proposal("kvstore")).getPayload().toStringUtf8()).isEqualTo("the value");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a result | private data matching public hash version is not available: the write set of transaction 4:0 has not arrived, so a query of collection kvstore/c could miss keys; try again, or ask another peer",
                "''       | This peer serves no key history; ask another peer",
                "''       | this peer's key history is incomplete from block 4 on, because it was disabled; try again later"
            })
    void asksNoGoPeerForAResultThatWasRefusedAsIncomplete(String payload, String refusal) throws Exception {
        gateway.grapevineEndorser(ORG1, 30, () -> failure(500, refusal, payload));
        gateway.endorser(ORG1, 20, () -> success("outdated", ""));

        assertThat(refused(() -> evaluate(proposal("kvstore"))).details())
                .singleElement()
                .matches(detail -> detail.getMessage().endsWith(refusal));
        assertThat(gateway.asked).hasSize(1);

        gateway.grapevineEndorser(ORG1, 10, () -> success("complete", ""));
        assertThat(evaluate(proposal("kvstore")).getPayload().toStringUtf8()).isEqualTo("complete");
    }

    @Test
    void asksNoGoPeerOnceASiblingThatHasTheValueHasRefusedALaterQuery() throws Exception {
        gateway.grapevineEndorser(ORG1, 30, () -> failure(500, Simulator.NOT_AVAILABLE, "a result"));
        gateway.grapevineEndorser(
                ORG1, 20, () -> failure(500, Simulator.NOT_AVAILABLE + ": a query could miss keys", "a result"));
        gateway.endorser(ORG1, 10, () -> success("outdated", ""));

        assertThat(refused(() -> evaluate(proposal("kvstore"))).message()).contains(Simulator.NOT_AVAILABLE);
    }

    @Test
    void namesAllWhoFailedIfNobodyAnswers() throws Exception {
        String gone = gateway.lostEndorser(ORG1, 30);
        String broken = gateway.endorser(ORG2, 10, () -> failure(500, "chaincode did not start", ""));

        Refused refused = refused(() -> evaluate(proposal("kvstore")));

        assertThat(refused.code()).isEqualTo(Code.ABORTED);
        assertThat(refused.message()).isEqualTo("failed to evaluate transaction, see attached details for more info");
        assertThat(refused.details()).extracting(ErrorDetail::getAddress).containsExactly(gone, broken);
    }

    @Test
    void transientDataStaysInItsOwnOrganisationUnlessTheClientNamesOthers() throws Exception {
        gateway.endorser(ORG2, 30, () -> success("other", ""));

        Refused refused = refused(() -> evaluate(proposal("kvstore").withTransientData()));

        assertThat(refused.code()).isEqualTo(Code.FAILED_PRECONDITION);
        assertThat(refused.message()).contains("retry specifying target organization(s) to protect transient data");
        assertThat(gateway.asked).isEmpty();
        assertThat(evaluate(proposal("kvstore").withTransientData(), "Org2MSP")
                        .getPayload()
                        .toStringUtf8())
                .isEqualTo("other");
    }

    /** The key m0055 has been written in blocks 50 and 52. */
    @Test
    void givesAnEndorserThatIsBehindAMomentToCommitWhatTheClientMayHaveSeenHere() throws Exception {
        gateway.ledger.commit(55);
        gateway.endorser(
                ORG1,
                20,
                () -> gateway.asked.size() < 3
                        ? success("old", "", changes().read("m0055", Height.ofBlock(50)))
                        : success("new", "", changes().read("m0055", Height.ofBlock(52))));

        assertThat(evaluate(proposal("kvstore")).getPayload().toStringUtf8()).isEqualTo("new");
        assertThat(gateway.asked).hasSize(3);
    }

    @Test
    void noticesAStaleReadInAResultWithManyShortKeys() throws Exception {
        gateway.ledger.commit(55);
        ChaincodeChanges old = changes().read("m0055", Height.ofBlock(50));
        for (int index = 0; index < 20_000; index++) {
            old.read("z" + index, null);
        }
        gateway.endorser(ORG1, 20, () -> gateway.asked.size() < 2 ? success("old", "", old) : success("new", ""));

        assertThat(evaluate(proposal("kvstore")).getPayload().toStringUtf8()).isEqualTo("new");
    }

    @Test
    void parsesADenseProposalOnlyForAMemberOfItsChannel() throws Exception {
        gateway.endorser(ORG1, 20, () -> success("served", ""));
        TestProposal dense = new TestProposal("reader", "kvstore", Collections.nCopies(70_000, ByteString.EMPTY));

        dense.channel.setChannelId(TestGateway.CHANNEL.name());
        assertThat(evaluate(dense).getPayload().toStringUtf8()).isEqualTo("served");
        dense.channel.setChannelId("elsewhere");
        assertThat(refused(() -> evaluate(dense)).message()).startsWith("failed to unpack transaction proposal");
    }

    @Test
    void takesAnAnswerThatStaysOldOrIsAheadOfThisNode() throws Exception {
        gateway.ledger.commit(55);
        gateway.endorser(ORG1, 20, () -> success("old", "", changes().read("m0055", null)));
        gateway.endorser(ORG2, 20, () -> success("ahead", "", changes().read("m0055", Height.ofBlock(60))));

        assertThat(evaluate(proposal("kvstore")).getPayload().toStringUtf8()).isEqualTo("old");
        gateway.asked.clear();
        assertThat(evaluate(proposal("kvstore"), "Org2MSP").getPayload().toStringUtf8())
                .isEqualTo("ahead");
        assertThat(gateway.asked).hasSize(1);
    }

    private static ChaincodeChanges changes() {
        return ChaincodeChanges.of("kvstore");
    }

    @Test
    void answersForItsOwnChaincodesItself() throws Exception {
        Response info = evaluate(proposal("qscc", "GetChainInfo", TestGateway.CHANNEL.name()));

        assertThat(BlockchainInfo.parseFrom(info.getPayload()).getHeight()).isEqualTo(1);
    }

    @Test
    void anUnknownTransactionIsTheErrorOfAChaincodeAsInFabric() {
        var refusal = refused(() -> evaluate(proposal("qscc", "GetTransactionByID", TestGateway.CHANNEL.name(), "x")));

        assertThat(refusal.code()).isEqualTo(Status.Code.UNKNOWN);
        assertThat(refusal.message())
                .isEqualTo("evaluate call to endorser returned error: chaincode response 500, Failed to get transaction"
                        + " with id x, error no such transaction ID [x] in index");
    }

    @Test
    void bothersNobodyWithWhatIsNoProposalOfAWriter() throws Exception {
        gateway.endorser(ORG1, 30, () -> success("answer", ""));

        assertThat(refused(() -> evaluate(proposal(""))).code()).isEqualTo(Code.INVALID_ARGUMENT);
        TestProposal elsewhere = proposal("kvstore");
        elsewhere.channel.setChannelId("elsewhere");
        assertThat(refused(() -> evaluate(elsewhere)).code()).isEqualTo(Code.UNAVAILABLE);
        assertThat(refused(() -> evaluate(proposal("unknown"))).message())
                .isEqualTo("no peers available to evaluate chaincode unknown in channel " + TestGateway.CHANNEL);
        gateway.ledger.peer.stranger = "a writer";
        assertThat(refused(() -> evaluate(proposal("kvstore"))).message()).contains("access denied");
        assertThat(gateway.asked).isEmpty();
    }

    @Test
    void thePeerThatTakesOverAFailedQueryGetsTheClientsDeadline() throws Exception {
        gateway.ledger.peer.hosted =
                List.of(Chaincode.newBuilder().setName("kvstore").build());
        gateway.endorser(
                ORG1,
                10,
                () -> success(String.valueOf(Context.current().getDeadline().timeRemaining(TimeUnit.SECONDS)), ""));
        EvaluateRequest request = EvaluateRequest.newBuilder()
                .setProposedTransaction(proposal("kvstore").signed())
                .build();

        // The second call finds the endorsers in the gateway's cache.
        for (int call = 0; call < 2; call++) {
            Response response = gateway.client()
                    .withDeadlineAfter(30, TimeUnit.SECONDS)
                    .evaluate(request)
                    .getResult();

            assertThat(Long.parseLong(response.getPayload().toStringUtf8())).isLessThanOrEqualTo(30);
        }
    }

    @Test
    void aSlowQueryStaysInItsOwnOrganisation() throws Exception {
        int index = gateway.ledger.peer.inChannel.size();
        String slow = gateway.endorser(ORG1, 10, () -> {
            gateway.membership.left(gateway.ledger.peer.inChannel.get(index).member());
            return new CompletableFuture<ProposalResponse>()
                    .completeOnTimeout(success("private", ""), 500, TimeUnit.MILLISECONDS)
                    .join();
        });
        gateway.endorser(ORG2, 10, () -> failure(500, "not a member of the collection", "result"));

        assertThat(evaluate(proposal("kvstore")).getPayload().toStringUtf8()).isEqualTo("private");
        assertThat(gateway.asked).containsExactly(slow);
    }

    @ParameterizedTest
    @ValueSource(strings = {"request-timeout: a call was late", "too-much-unfinished: the request has 99 bytes"})
    void aRefusalInAResponseReachesTheClientAsTheErrorWould(String text) throws Exception {
        Status error = Status.RESOURCE_EXHAUSTED.withDescription(text);
        AtomicBoolean hasFailed = new AtomicBoolean();
        gateway.endorser(ORG1, 20, () -> {
            if (!hasFailed.getAndSet(true)) {
                throw error.asRuntimeException();
            }
            return ProposalRefusal.of(error);
        });

        Refused ofError = refused(() -> evaluate(proposal("kvstore")));

        assertThat(refused(() -> evaluate(proposal("kvstore")))).isEqualTo(ofError);
    }

    @ParameterizedTest
    @CsvSource({
        "RESOURCE_EXHAUSTED, no room, UNAVAILABLE",
        "UNKNOWN, 'too many requests for /protos.Endorser, exceeding concurrency limit (2500)', UNAVAILABLE",
        "RESOURCE_EXHAUSTED, grpc: received message larger than max, ABORTED"
    })
    void anOverloadIsRetryableWhicheverPeerFailsLast(Code status, String text, Code expected) throws Exception {
        String busy = gateway.endorser(ORG1, 20, () -> {
            throw status.toStatus().withDescription(text).asRuntimeException();
        });
        gateway.endorser(ORG2, 10, () -> failure(500, "chaincode did not start", ""));

        Refused refused = refused(() -> evaluate(proposal("kvstore")));

        assertThat(refused.code()).isEqualTo(expected);
        assertThat(refused.message())
                .startsWith(
                        expected == Code.ABORTED ? "failed to evaluate" : status + ": " + text + " (endorser " + busy);
        assertThat(refused.details()).hasSize(2);
    }
}
