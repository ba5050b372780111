package dev.grapevine.orderer;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.ServerCallStreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;
import org.junit.jupiter.api.Test;

class BroadcastStreamTest {
    private static final int BATCH = 5000;

    private final Client client = new Client();
    private final List<Consumer<BroadcastResponse>> waiting = new ArrayList<>();
    private final BroadcastStream stream =
            new BroadcastStream(client, (envelope, answer) -> waiting.add(answer), Runnable::run);

    @Test
    void aClientIsReadFromUntilTheBlockIsFull() {
        stream.begin();
        for (int sent = 1; sent <= BATCH; sent++) {
            assertThat(client.requested).isEqualTo(sent);
            stream.onNext(Envelope.getDefaultInstance());
        }
        waiting.forEach(answer -> answer.accept(Responses.SUCCESS));

        assertThat(client.answers).isEqualTo(BATCH);
    }

    @Test
    void aClientThatDoesNotReadItsAnswersIsNotReadFrom() {
        client.ready = false;
        stream.begin();

        assertThat(client.requested).isZero();
    }

    private static final class Client extends ServerCallStreamObserver<BroadcastResponse> {
        private boolean ready = true;
        private int requested;
        private int answers;

        @Override
        public void onNext(BroadcastResponse answer) {
            answers++;
        }

        @Override
        public void request(int count) {
            requested += count;
        }

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void onError(Throwable failure) {
            throw new AssertionError(failure);
        }

        @Override
        public void onCompleted() {
            throw new AssertionError("nobody has ended the call");
        }

        @Override
        public void disableAutoRequest() {
            // It requests nothing by itself.
        }

        @Override
        public void disableAutoInboundFlowControl() {
            // There is no other flow than what is requested.
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {
            // Nobody cancels.
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {
            // It stays as it is.
        }

        @Override
        public void setCompression(String compression) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void setMessageCompression(boolean enable) {
            throw new UnsupportedOperationException();
        }
    }
}
