package dev.grapevine.services.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.ledger.access.ChaincodeEvent;
import dev.grapevine.ledger.access.CommittedBlock;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.memory.Account;
import dev.grapevine.proto.memory.Quota;
import dev.grapevine.services.LargeResponses;
import dev.grapevine.services.MemoryChain;
import dev.grapevine.services.deliver.AuthorisedReader;
import io.grpc.stub.ServerCallStreamObserver;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class EventStreamTest {
    private static final long NUMBER = 7;

    private final CompletableFuture<ChaincodeEventsResponse> sent = new CompletableFuture<>();

    private static CommittedTransaction transaction(String id, int index) {
        Height place = new Height(NUMBER, index);
        ByteString payload = ByteString.copyFrom(new byte[LargeResponses.CHARGED]);
        return new CommittedTransaction(
                place,
                id,
                TxValidationCode.VALID,
                Instant.EPOCH,
                new CommittedTransaction.Creator("Org1MSP", ""),
                "cc",
                List.of(),
                List.of(),
                List.of(),
                Optional.of(new ChaincodeEvent("cc", "event", payload, id, place)),
                ByteString.EMPTY);
    }

    private static Flow.Publisher<CommittedBlock> chain(long first) {
        return subscriber -> {
            SubmissionPublisher<CommittedBlock> blocks = new SubmissionPublisher<>(Runnable::run, 1);
            blocks.subscribe(subscriber);
            blocks.submit(new CommittedBlock(
                    first, ByteString.EMPTY, ByteString.EMPTY, List.of(transaction("seen", 0), transaction("new", 1))));
        };
    }

    @Test
    void largeEventsWaitForTheirTurnAndRepeatNothing() {
        LargeResponses budget =
                new LargeResponses(Quota.separate(Account.LARGE_RESPONSES, LargeResponses.CHARGED), () -> 0);
        LargeResponses.Turn other = budget.begin(1, Duration.ofSeconds(1)).orElseThrow();
        SignedData caller = new SignedData(ByteString.EMPTY, ByteString.EMPTY, ByteString.EMPTY);

        new EventStream(
                        new Client(),
                        new EventSelection("cc", "seen"),
                        new AuthorisedReader(new MemoryChain(), caller, Clock.systemUTC()),
                        EventStreamTest::chain,
                        budget)
                .readFrom(NUMBER);
        assertThat(sent.isDone()).isFalse();
        other.end();

        assertThat(sent.join().getBlockNumber()).isEqualTo(NUMBER);
        assertThat(sent.join().getEventsList().stream().map(event -> event.getTxId()))
                .containsExactly("new");
    }

    private final class Client extends ServerCallStreamObserver<ChaincodeEventsResponse> {
        @Override
        public void onNext(ChaincodeEventsResponse events) {
            sent.complete(events);
        }

        @Override
        public void onError(Throwable failure) {
            sent.completeExceptionally(failure);
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void onCompleted() {}

        @Override
        public void setOnCancelHandler(Runnable handler) {}

        @Override
        public void setOnReadyHandler(Runnable handler) {}

        @Override
        public void setCompression(String compression) {}

        @Override
        public void setMessageCompression(boolean enable) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void request(int count) {}
    }
}
