package dev.grapevine.chaincode.conversation;

import static dev.grapevine.chaincode.OfflineEndorser.message;
import static dev.grapevine.chaincode.OfflineEndorser.proposal;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.grapevine.chaincode.OfflineEndorser;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.state.Space;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ChaincodeSpec;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.PutState;
import org.hyperledger.fabric.protos.peer.Response;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A shim waits for the response to a request for ever, so every request gets exactly one, however its transaction ends. */
class ConversationTest {
    private static final int MEMORY = 1 << 20;
    private static final GetState READ = GetState.newBuilder().setKey("key").build();

    private final OfflineEndorser peer = new OfflineEndorser(MEMORY);
    private final ChaincodeStream shop = peer.deploy("shop", "escc");
    private final ChaincodeStream stock = peer.deploy("stock", "escc");
    private final CompletableFuture<Answer> answer = peer.propose(proposal("shop"));

    private static void send(ChaincodeStream from, ChaincodeMessage.Type type, MessageLite payload) {
        from.receive(message("shop", type, payload));
    }

    private void callStock() {
        send(
                shop,
                ChaincodeMessage.Type.INVOKE_CHAINCODE,
                ChaincodeSpec.newBuilder()
                        .setChaincodeId(ChaincodeID.newBuilder().setName("stock"))
                        .build());
        peer.work();
    }

    private void timeOut() {
        peer.deadlines.get(0).run();
    }

    /** Requires that the proposal is over, and that these requests have got an error each and no other response. */
    private void assertRefused(ChaincodeMessage.Type... requests) {
        peer.work();
        List<ChaincodeMessage> responses = peer.said.stream()
                .filter(said -> said.getType() != ChaincodeMessage.Type.TRANSACTION)
                .toList();
        assertThat(responses)
                .extracting(response -> response.getType() + " "
                        + response.getPayload().toStringUtf8().replaceFirst(" failed: .*", ""))
                .containsExactlyElementsOf(
                        Stream.of(requests).map(request -> "ERROR " + request).toList());
        assertThat(answer).isCompleted();
    }

    @Test
    void aCallAndTheRequestsBehindItAreAnsweredAtTheTimeout() {
        callStock();
        send(shop, ChaincodeMessage.Type.GET_STATE, READ);

        timeOut();

        assertRefused(ChaincodeMessage.Type.INVOKE_CHAINCODE, ChaincodeMessage.Type.GET_STATE);
    }

    @Test
    void aCallIsAnsweredWhenItsChaincodeCompletesWithoutWaiting() {
        callStock();

        send(
                shop,
                ChaincodeMessage.Type.COMPLETED,
                Response.newBuilder().setStatus(200).build());

        assertRefused(ChaincodeMessage.Type.INVOKE_CHAINCODE);
    }

    @Test
    void aRequestThatRacesWithTheTimeoutIsAnswered() {
        timeOut();
        send(shop, ChaincodeMessage.Type.GET_STATE, READ);

        assertRefused(ChaincodeMessage.Type.GET_STATE);
    }

    @Test
    void theRequestOfACalleeIsAnsweredWhenItsCallerHasGone() {
        callStock();

        shop.end("it has crashed");
        send(stock, ChaincodeMessage.Type.GET_STATE, READ);

        assertRefused(ChaincodeMessage.Type.GET_STATE);
    }

    @Test
    void aRequestBeyondTheMemoryLimitIsAnswered() {
        send(
                shop,
                ChaincodeMessage.Type.PUT_STATE,
                PutState.newBuilder()
                        .setKey("key")
                        .setValue(ByteString.copyFrom(new byte[MEMORY]))
                        .build());

        assertRefused(ChaincodeMessage.Type.PUT_STATE);
    }

    static Stream<RuntimeException> failures() {
        return Stream.of(new NoStateException("the ledger is closed"), new ArithmeticException("a bug"));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aRequestAtWhichThePeerFailsIsAnsweredAndNothingIsEndorsed(RuntimeException failure) {
        peer.readFault = Optional.of(failure);

        send(shop, ChaincodeMessage.Type.GET_STATE, READ);
        send(
                shop,
                ChaincodeMessage.Type.COMPLETED,
                Response.newBuilder().setStatus(200).build());

        assertRefused(ChaincodeMessage.Type.GET_STATE);
        assertThat(answer.join().endorsed()).isFalse();
    }

    @Test
    void aLargeResponseWithoutRoomFailsOnlyItsTransaction() {
        OfflineEndorser busy = new OfflineEndorser(64 << 20);
        ChaincodeStream stream = busy.deploy("shop", "escc");
        busy.put(Space.ofPublic("shop"), ByteString.copyFromUtf8("large"), ByteString.copyFrom(new byte[5_000]));
        busy.hasRoomForLargeMessages = false;
        CompletableFuture<Answer> refused = busy.propose(OfflineEndorser.proposal("shop"));

        stream.receive(OfflineEndorser.message(
                "shop",
                ChaincodeMessage.Type.GET_STATE,
                GetState.newBuilder().setKey("large").build()));
        busy.work();

        assertThat(refused.join().response().getMessage()).contains("memory quota");
        assertThat(busy.said).last().extracting(ChaincodeMessage::getType).isEqualTo(ChaincodeMessage.Type.ERROR);
        assertThat(stream.isOpen()).isTrue();
        assertThat(busy.memory.used()).isZero();
    }
}
