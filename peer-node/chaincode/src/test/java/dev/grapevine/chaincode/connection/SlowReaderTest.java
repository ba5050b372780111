package dev.grapevine.chaincode.connection;

import static dev.grapevine.chaincode.OfflineEndorser.message;
import static dev.grapevine.chaincode.OfflineEndorser.proposal;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.grapevine.chaincode.OfflineEndorser;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.ledger.state.Space;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.GetState;
import org.hyperledger.fabric.protos.peer.Response;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A chaincode gets many times its memory quota at once, and reads one message at a time. */
class SlowReaderTest implements Outbox.Call, ChaincodeStream.Wire {
    private static final ByteString VALUE = ByteString.copyFrom(new byte[20_000]);

    private final OfflineEndorser peer = new OfflineEndorser(1 << 20);
    private final Queue<ChaincodeMessage> window = new ArrayDeque<>();
    private final Outbox outbox = new Outbox(this, peer.memory);
    private final ChaincodeStream shop = peer.deploy("shop", "escc", this);

    @ParameterizedTest
    @ValueSource(ints = {0, 10_000})
    void allTransactionsWaitAndSucceed(int argumentBytes) {
        peer.put(Space.ofPublic("shop"), ByteString.copyFromUtf8("key"), VALUE);
        List<CompletableFuture<Answer>> answers = propose(argumentBytes);

        while (!window.isEmpty()) {
            respond(window.remove());
            outbox.drain();
            peer.work();
        }

        assertThat(answers.stream()
                        .filter(answer -> answer.isDone() && answer.join().endorsed())
                        .count())
                .isEqualTo(answers.size());
        assertThat(peer.memory.used()).isZero();
    }

    @Test
    void aTransactionThatTimesOutWhileItWaitsIsNeverSent() {
        List<CompletableFuture<Answer>> answers = propose(VALUE.size());

        List.copyOf(peer.deadlines).forEach(Runnable::run);
        peer.work();
        int sent = 0;
        for (; window.poll() != null; sent++) {
            outbox.drain();
            peer.work();
        }

        assertThat(answers)
                .allMatch(answer -> answer.getNow(null).response().getMessage().endsWith(ChaincodeStream.TIMEOUT));
        assertThat(sent).isLessThan(10);
        assertThat(peer.openMoments).isZero();
    }

    private List<CompletableFuture<Answer>> propose(int argumentBytes) {
        return IntStream.range(0, 450)
                .mapToObj(call -> peer.propose(proposal("shop", "call" + call, VALUE.substring(0, argumentBytes))))
                .toList();
    }

    private void respond(ChaincodeMessage message) {
        if (message.getType() == ChaincodeMessage.Type.TRANSACTION) {
            say(
                    message,
                    ChaincodeMessage.Type.GET_STATE,
                    GetState.newBuilder().setKey("key").build());
        } else if (message.getType() == ChaincodeMessage.Type.RESPONSE) {
            say(
                    message,
                    ChaincodeMessage.Type.COMPLETED,
                    Response.newBuilder().setStatus(200).build());
        }
    }

    private void say(ChaincodeMessage after, ChaincodeMessage.Type type, MessageLite payload) {
        shop.receive(after.toBuilder()
                .clearProposal()
                .setType(type)
                .setPayload(payload.toByteString())
                .build());
    }

    @Override
    public boolean isReady() {
        return window.isEmpty();
    }

    @Override
    public void write(ChaincodeMessage message) {
        window.add(message);
    }

    @Override
    public void finish() {}

    @Override
    public void send(ChaincodeMessage message) {
        assertThat(outbox.offer(message)).isTrue();
    }

    @Override
    public boolean offerLarge(ChaincodeMessage message) {
        return outbox.offerLarge(message);
    }

    @Override
    public Optional<CompletableFuture<?>> backlog() {
        return outbox.backlog();
    }

    @AfterEach
    @Override
    public void close() {
        outbox.close();
    }
}
