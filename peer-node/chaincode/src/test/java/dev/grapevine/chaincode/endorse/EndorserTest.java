package dev.grapevine.chaincode.endorse;

import static dev.grapevine.chaincode.OfflineEndorser.message;
import static dev.grapevine.chaincode.OfflineEndorser.proposal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.grapevine.chaincode.OfflineEndorser;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.Rejection;
import io.grpc.Context;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ChaincodeSpec;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.GetStateByRange;
import org.hyperledger.fabric.protos.peer.GetStateMultiple;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.PutState;
import org.hyperledger.fabric.protos.peer.QueryMetadata;
import org.hyperledger.fabric.protos.peer.QueryResponse;
import org.hyperledger.fabric.protos.peer.QueryStateNext;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The cases that no recording has: refusals of the peer itself, and chaincodes that want too much. After each test nothing is held any more. */
class EndorserTest {
    private static final int MEMORY = 96 << 20;
    private static final ByteString MEGABYTE = ByteString.copyFrom(new byte[1 << 20]);
    private static final Response OK = Response.newBuilder().setStatus(200).build();
    private static final String TOO_MUCH = "exceed this peer's memory quota for one chaincode";

    private final OfflineEndorser peer = new OfflineEndorser(MEMORY);
    private final ChaincodeStream shop = peer.deploy("shop", "escc");

    @AfterEach
    void nothingIsHeld() {
        assertThat(peer.memory.used()).isZero();
        assertThat(peer.openMoments).isZero();
        assertThat(peer.deadlines).isEmpty();
    }

    private void say(ChaincodeMessage.Type type, MessageLite payload) {
        shop.receive(message("shop", type, payload));
        peer.work();
    }

    private void fill(int keys, ByteString value) {
        IntStream.range(0, keys)
                .forEach(number -> peer.put(Space.ofPublic("shop"), ByteString.copyFromUtf8("key" + number), value));
    }

    private static String refusal(CompletableFuture<Answer> answer) {
        assertThat(answer).isCompleted();
        assertThat(answer.join().isOfChaincode()).isFalse();
        return answer.join().response().getMessage();
    }

    @Test
    @Tag("proposal-checks")
    void anExpiredCallerIsRefusedInFabricsWords() {
        peer.stranger = Optional.of(new Rejection("expired-certificate", "long ago"));

        assertThatThrownBy(peer.propose(proposal("shop"))::join)
                .hasRootCauseMessage("proposal client identity expired");
    }

    @Test
    @Tag("chaincode-lifecycle")
    void aDefinitionThatTheOrganisationHasNotApprovedIsNotRun() {
        peer.define("foreign", "escc");

        assertThat(refusal(peer.propose(proposal("foreign"))))
                .endsWith(
                        "chaincode definition for 'foreign' at sequence 1 on channel 'handmade' has not yet been approved by this org");
    }

    private Answer completed(Purpose purpose, Response response) {
        CompletableFuture<Answer> answer = peer.propose(proposal("shop"), purpose);
        say(ChaincodeMessage.Type.COMPLETED, response);
        return answer.join();
    }

    @Test
    void aChaincodeThatIsKnownGivesTheSameEndorsementUntilItsDefinitionChanges() {
        Answer first = completed(Purpose.ENDORSEMENT, OK);
        assertThat(completed(Purpose.ENDORSEMENT, OK)).isEqualTo(first);

        peer.define("shop", "another");

        assertThat(refusal(peer.propose(proposal("shop")))).endsWith("has not yet been approved by this org");
    }

    @Test
    void anEvaluationHasOnlyItsResultAndAnErrorAllThatAnEndorsementHas() {
        Response error = Response.newBuilder().setStatus(500).build();

        Answer success = completed(Purpose.EVALUATION, OK);

        assertThat(success.unsigned())
                .isEqualTo(ProposalResponse.newBuilder().setResponse(OK).build());
        assertThat(success.endorsed()).isFalse();
        assertThat(completed(Purpose.EVALUATION, error)).isEqualTo(completed(Purpose.ENDORSEMENT, error));
    }

    @Test
    void aChaincodesOwnErrorIsKeptAlthoughItsClientHasGivenUp() throws Exception {
        Response error = Response.newBuilder().setStatus(500).build();
        Context.CancellableContext client = Context.ROOT.withCancellation();
        client.close();

        assertThat(client.call(() -> completed(Purpose.ENDORSEMENT, error)))
                .isEqualTo(completed(Purpose.ENDORSEMENT, error));
    }

    @Test
    void anAbandonedProposalIsNotCountedAsAnErrorOfItsChaincode() throws Exception {
        String failures = "endorser_endorsement_failures";
        Context.CancellableContext client = Context.ROOT.withCancellation();
        client.close();

        client.call(() -> completed(Purpose.ENDORSEMENT, OK));
        assertThat(peer.meters.value(failures, "chaincodeerror", "false")).isOne();
        assertThat(peer.meters.value(failures, "chaincodeerror", "true")).isZero();

        completed(Purpose.ENDORSEMENT, Response.newBuilder().setStatus(400).build());
        assertThat(peer.meters.value(failures, "chaincodeerror", "true")).isOne();
    }

    @Test
    void aTransactionWhoseClientHasGivenUpRunsToItsEndAndIsNotEndorsed() throws Exception {
        Context.CancellableContext client = Context.ROOT.withCancellation();
        CompletableFuture<Answer> answer = client.call(() -> peer.propose(proposal("shop")));

        client.close();
        say(
                ChaincodeMessage.Type.PUT_STATE,
                PutState.newBuilder().setKey("key").setValue(MEGABYTE).build());
        assertThat(peer.said).last().extracting(ChaincodeMessage::getType).isEqualTo(ChaincodeMessage.Type.RESPONSE);
        assertThat(answer).isNotDone();
        say(ChaincodeMessage.Type.COMPLETED, OK);

        assertThat(answer.join().endorsed()).isFalse();
        assertThat(answer.join().payload()).isEmpty();
        assertThat(answer.join().isClientError())
                .as("a status after which a gateway neither asks another peer nor takes the chaincode for hung")
                .isTrue();
    }

    @ParameterizedTest
    @EnumSource(Purpose.class)
    void nothingIsAnsweredForAnUnknownPlugin(Purpose purpose) {
        ChaincodeStream custom = peer.deploy("custom", "mine");
        CompletableFuture<Answer> answer = peer.propose(proposal("custom"), purpose);

        custom.receive(message("custom", ChaincodeMessage.Type.COMPLETED, OK));
        peer.work();

        assertThat(refusal(answer)).endsWith("plugin with name mine wasn't found");
    }

    @Test
    void withoutAStateGatewaysAreSentElsewhere() {
        peer.stateFault = Optional.of(new NoStateException("the state is being computed"));

        assertThat(refusal(peer.propose(proposal("shop")))).endsWith("the state is being computed; try another peer");
    }

    @Test
    void aFloodEndsItsTransactionBeforeThePeerHasLookedAtItAndNoOtherTransaction() {
        ChaincodeStream other = peer.deploy("other", "escc");
        CompletableFuture<Answer> bystander = peer.propose(proposal("other"));
        CompletableFuture<Answer> flooded = peer.propose(proposal("shop"));
        PutState write = PutState.newBuilder().setKey("key").setValue(MEGABYTE).build();
        ChaincodeMessage flood = message("shop", ChaincodeMessage.Type.PUT_STATE, write);

        for (int count = 0; count < 1000; count++) {
            shop.receive(flood);
        }
        assertThat(peer.memory.used()).isLessThanOrEqualTo(MEMORY / 2 + MEGABYTE.size());
        assertThat(peer.backlog()).isLessThanOrEqualTo(MEMORY / 2 / MEGABYTE.size() + 1);
        other.receive(message("other", ChaincodeMessage.Type.PUT_STATE, write));
        other.receive(message("other", ChaincodeMessage.Type.COMPLETED, OK));
        peer.work();

        assertThat(refusal(flooded)).contains("chaincode shop:00", TOO_MUCH);
        assertThat(bystander.join().endorsed()).isTrue();
    }

    @Test
    void aSmallRequestForAHugeAnswerEndsItsTransaction() {
        fill(1000, MEGABYTE);
        GetStateByRange page = GetStateByRange.newBuilder()
                .setMetadata(
                        QueryMetadata.newBuilder().setPageSize(1000).build().toByteString())
                .build();

        CompletableFuture<Answer> paged = peer.propose(proposal("shop"));
        say(ChaincodeMessage.Type.GET_STATE_BY_RANGE, page);
        assertThat(refusal(paged)).contains(TOO_MUCH).doesNotContain("try again");

        CompletableFuture<Answer> several = peer.propose(proposal("shop"));
        say(
                ChaincodeMessage.Type.GET_STATE_MULTIPLE,
                GetStateMultiple.newBuilder()
                        .addAllKeys(Collections.nCopies(1000, "key1"))
                        .build());
        assertThat(refusal(several)).contains(TOO_MUCH);
    }

    @Test
    void aRangeThatIsReadInBatchesMayBeLargerThanTheLimit() throws InvalidProtocolBufferException {
        fill(1000, MEGABYTE.substring(0, MEMORY / 1000));
        CompletableFuture<Answer> answer = peer.propose(proposal("shop"));

        say(ChaincodeMessage.Type.GET_STATE_BY_RANGE, GetStateByRange.getDefaultInstance());
        String id = QueryResponse.parseFrom(peer.said.get(1).getPayload()).getId();
        for (int batch = 1; batch < 10; batch++) {
            peer.said.clear();
            say(
                    ChaincodeMessage.Type.QUERY_STATE_NEXT,
                    QueryStateNext.newBuilder().setId(id).build());
            assertThat(QueryResponse.parseFrom(peer.said.get(0).getPayload()).getResultsCount())
                    .isEqualTo(100);
        }
        say(ChaincodeMessage.Type.COMPLETED, OK);

        assertThat(answer.join().endorsed()).isTrue();
    }

    @Test
    void queriesThatAreLeftOpenEndTheTransactionAtTheirLimit() {
        fill(102, ByteString.copyFromUtf8("v"));
        CompletableFuture<Answer> answer = peer.propose(proposal("shop"));

        for (int count = 0; count < 1000; count++) {
            say(ChaincodeMessage.Type.GET_STATE_BY_RANGE, GetStateByRange.getDefaultInstance());
        }
        assertThat(answer).isNotDone();
        say(ChaincodeMessage.Type.GET_STATE_BY_RANGE, GetStateByRange.getDefaultInstance());

        assertThat(refusal(answer)).contains("more than 1000 queries open");
    }

    @Test
    void aCalleeEndsWithItsCallerAndReadsNoReleasedSnapshot() {
        ChaincodeStream callee = peer.deploy("callee", "escc");
        CompletableFuture<Answer> answer = peer.propose(proposal("shop"));
        say(
                ChaincodeMessage.Type.INVOKE_CHAINCODE,
                ChaincodeSpec.newBuilder()
                        .setChaincodeId(ChaincodeID.newBuilder().setName("callee"))
                        .build());
        assertThat(callee.isIdle()).isFalse();

        peer.deadlines.get(0).run();
        peer.work();
        callee.receive(message(
                "shop",
                ChaincodeMessage.Type.GET_STATE,
                GetState.newBuilder().setKey("key").build()));

        assertThat(refusal(answer)).endsWith(ChaincodeStream.TIMEOUT);
        assertThat(peer.said.get(peer.said.size() - 1).getPayload().toStringUtf8())
                .endsWith("no ledger context");
    }

    @Test
    void aFaultOfThePeerEndsTheTransactionAtOnce() {
        CompletableFuture<Answer> answer = peer.propose(proposal("shop"));
        peer.readFault = Optional.of(new UncheckedIOException(new IOException("the disk is gone")));

        say(ChaincodeMessage.Type.GET_STATE, GetState.newBuilder().setKey("key").build());

        assertThat(refusal(answer)).contains("this peer has failed at GET_STATE", "the disk is gone");
    }

    @Test
    void aVeryLongNameIsJudgedLikeAnyOther() {
        ApproveChaincodeDefinitionForMyOrgArgs definition = ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                .setName("a-".repeat(100_000))
                .build();

        Answer answer = peer.propose(proposal(
                        "_lifecycle", ByteString.copyFromUtf8("CommitChaincodeDefinition"), definition.toByteString()))
                .join();

        assertThat(answer.response().getMessage()).contains("invalid chaincode name");
    }
}
