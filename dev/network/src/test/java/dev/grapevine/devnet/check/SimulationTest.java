package dev.grapevine.devnet.check;

import static dev.grapevine.devnet.check.Messages.CALL;
import static dev.grapevine.devnet.check.Messages.FAILURE;
import static dev.grapevine.devnet.check.Messages.get;
import static dev.grapevine.devnet.check.Messages.put;
import static dev.grapevine.devnet.check.Messages.query;
import static dev.grapevine.devnet.check.Messages.response;
import static dev.grapevine.devnet.check.Messages.result;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.WriteBatchState;
import org.hyperledger.fabric.protos.peer.WriteRecord;
import org.junit.jupiter.api.Test;

class SimulationTest {
    private final List<Finding> findings = new ArrayList<>();
    private final ChaincodeStream stream = Messages.contract(new ArrayList<>());
    private final Simulation simulation = new Simulation(
            new UnpackedProposal(
                    SignedProposal.getDefaultInstance(),
                    "trade",
                    "tx",
                    "assets",
                    ChaincodeInput.newBuilder()
                            .addArgs(ByteString.copyFromUtf8("Move"))
                            .build(),
                    ChannelHeader.getDefaultInstance(),
                    SignatureHeader.getDefaultInstance(),
                    Header.getDefaultInstance(),
                    ByteString.EMPTY,
                    /* hasTransientData= */ false,
                    Optional.empty()),
            findings::add);

    /** Begins a call, whose messages are requests and responses in turn. */
    private void call(String contract, ChaincodeStream to, ChaincodeMessage... messages) {
        simulation.calling(contract, to);
        simulation.sending(to, CALL);
        for (int i = 0; i < messages.length; i++) {
            if (i % 2 == 0) {
                simulation.received(to, messages[i]);
            } else {
                simulation.sending(to, messages[i]);
            }
        }
    }

    private void run(Purpose purpose, ChaincodeMessage... messages) {
        call("assets", stream, messages);
        simulation.received(stream, result(""));
        simulation.end(purpose, true);
    }

    private void assertFinding(Finding.Kind kind, String cause) {
        assertThat(findings)
                .singleElement()
                .asString()
                .startsWith("trade " + kind + " assets Move: ")
                .contains(cause);
    }

    private Optional<String> refusalHiddenBy(ChaincodeMessage result) {
        call("assets", stream, put("_x", "1"), FAILURE);
        simulation.received(stream, result);
        return simulation.hiddenRefusal();
    }

    @Test
    void aFailureWithoutThePeersReasonHidesIt() {
        assertThat(refusalHiddenBy(Messages.of(ChaincodeMessage.Type.ERROR, ByteString.copyFromUtf8("unsuccessful"))))
                .contains("The peer has refused a request of the contract: refused");
    }

    @Test
    void aFailureThatQuotesThePeerHidesNothing() {
        assertThat(refusalHiddenBy(FAILURE)).isEmpty();
    }

    @Test
    void aRefusalThatTheContractSurvivesIsNotReported() {
        assertThat(refusalHiddenBy(result(""))).isEmpty();
    }

    @Test
    void anExistenceCheckAndAnUnchangedValueAreFine() {
        run(
                Purpose.ENDORSEMENT,
                get("a"),
                response(""),
                put("a", "1"),
                response(""),
                put("b", "same"),
                response(""),
                get("b"),
                response("same"),
                get(ChaincodeMessage.Type.GET_STATE_METADATA, "", "a"),
                response(""),
                get(ChaincodeMessage.Type.GET_PRIVATE_DATA_HASH, "secrets", "a"),
                response(""));

        assertThat(findings).isEmpty();
        assertThat(simulation.repeatable()).hasSize(1);
    }

    @Test
    void refusedRequestsDoNotCount() {
        run(
                Purpose.ENDORSEMENT,
                query("{}"),
                FAILURE,
                put("a", "1"),
                response(""),
                put("b", "1"),
                FAILURE,
                get("b"),
                response(""));

        assertThat(findings).isEmpty();
    }

    @Test
    void aDeletedKeyIsReadBack() {
        run(
                Purpose.ENDORSEMENT,
                get(ChaincodeMessage.Type.DEL_STATE, "", "a"),
                response(""),
                get("a"),
                response("old"));

        assertFinding(Finding.Kind.READ_AFTER_WRITE, "the key \"a\" after");
    }

    @Test
    void aPrivateHashIsReadBackAndNotSimulatedAgain() {
        run(
                Purpose.ENDORSEMENT,
                put("secrets", "a", "1"),
                response(""),
                get(ChaincodeMessage.Type.GET_PRIVATE_DATA_HASH, "secrets", "a"),
                response(""));

        assertFinding(Finding.Kind.READ_AFTER_WRITE, "the key \"a\" in collection secrets");
        assertThat(simulation.repeatable()).isEmpty();
    }

    @Test
    void aCalledContractHasItsOwnKeysAndReadsBackWhatItsEarlierCallWrote() {
        ChaincodeStream token = Messages.contract(new ArrayList<>());
        call("assets", stream, put("a", "1"), response(""));
        call("token", token, get("a"), response(""), put("b", "1"), response(""), result(""));
        call("token", token, get("b"), response(""), result(""));
        simulation.end(Purpose.ENDORSEMENT, false);

        assertFinding(Finding.Kind.READ_AFTER_WRITE, "the key \"b\" of token");
    }

    @Test
    void aTransactionWritesAfterARichQuery() {
        run(
                Purpose.ENDORSEMENT,
                put("before", "1"),
                response(""),
                query("{}"),
                response(""),
                put("after", "1"),
                response(""));

        assertFinding(Finding.Kind.WRITE_AFTER_RICH_QUERY, "\"after\"");
    }

    @Test
    void aTransactionWritesBeforeARichQuery() {
        run(Purpose.ENDORSEMENT, put("before", "1"), response(""), query("{}"), response(""));

        assertFinding(Finding.Kind.WRITE_BEFORE_RICH_QUERY, "\"before\"");
    }

    @Test
    void aRichQueryCannotMissAWriteToAnotherCollection() {
        run(Purpose.ENDORSEMENT, put("secrets", "a", "1"), response(""), query("{}"), response(""));

        assertThat(findings).isEmpty();
    }

    @Test
    void aQueryWritesInABatch() {
        WriteBatchState.Builder batch = WriteBatchState.newBuilder();
        batch.addRecBuilder().setType(WriteRecord.Type.PUT_STATE).setKey("a");

        run(
                Purpose.EVALUATION,
                query("{}"),
                response(""),
                Messages.of(
                        ChaincodeMessage.Type.WRITE_BATCH_STATE, batch.build().toByteString()),
                response(""));

        assertFinding(Finding.Kind.WRITE_IN_QUERY, "\"a\"");
    }

    @Test
    void onlyTheFirstLateRequestIsReportedAndALateCloseIsFine() {
        run(Purpose.ENDORSEMENT);
        simulation.received(stream, Messages.of(ChaincodeMessage.Type.QUERY_STATE_CLOSE, ByteString.EMPTY));
        simulation.received(stream, put("b", "1"));
        simulation.received(stream, put("c", "1"));

        assertFinding(Finding.Kind.LATE_REQUEST, "The write of the key \"b\" arrived after");
        assertThat(simulation.repeatable()).isEmpty();
    }

    @Test
    void theResultOvertakesTheResponseToAWrite() {
        run(Purpose.ENDORSEMENT, put("a", "1"));

        assertFinding(Finding.Kind.LATE_REQUEST, "without waiting for its write of the key \"a\"");
    }

    @Test
    void aWriteAfterAFailureIsNotLate() {
        call("assets", stream, FAILURE);
        simulation.received(stream, put("a", "1"));

        assertThat(findings).isEmpty();
    }

    @Test
    void aWriteAfterATimeoutIsNotLate() {
        call("assets", stream);
        simulation.end(Purpose.ENDORSEMENT, false);
        simulation.received(stream, put("a", "1"));

        assertThat(findings).isEmpty();
    }

    @Test
    void theRecordingStopsAtItsLimit() {
        run(
                Purpose.ENDORSEMENT,
                put("a", "1"),
                response(""),
                put("a", "x".repeat(Simulation.RECORDED_BYTES)),
                response(""),
                get("a"),
                response(""));

        assertThat(findings).isEmpty();
        assertThat(simulation.repeatable()).isEmpty();
    }
}
