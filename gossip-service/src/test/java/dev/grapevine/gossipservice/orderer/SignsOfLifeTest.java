package dev.grapevine.gossipservice.orderer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.time.VirtualTime;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In virtual time, with questions that the test answers. */
class SignsOfLifeTest {
    private static final Duration PATIENCE = Duration.ofSeconds(3);

    private final VirtualTime time = new VirtualTime(1);
    private final Questions questions = new Questions();
    private final List<Long> silentAt = new ArrayList<>();
    private final SignsOfLife life = new SignsOfLife(
            questions, "orderer.AtomicBroadcast", time.newNode(), PATIENCE, () -> silentAt.add(time.nanoTime()));

    @BeforeEach
    void start() {
        life.start();
    }

    @Test
    void anyAnswerOfTheOrdererWillDo() {
        questions.answer = Status.UNIMPLEMENTED;
        time.runFor(Duration.ofMinutes(1));

        assertThat(silentAt).isEmpty();
        assertThat(questions.asked).as("one after each silence").isBetween(5, 20);
    }

    @Test
    void asksTheServiceOfTheStreamForAMethodThatItLacks() {
        time.runFor(Duration.ofMinutes(1));

        assertThat(questions.method).startsWith("orderer.AtomicBroadcast/");
        assertThat(AtomicBroadcastGrpc.getServiceDescriptor().getMethods())
                .map(MethodDescriptor::getFullMethodName)
                .doesNotContain(questions.method);
    }

    @Test
    void noAnswerIsNone() {
        time.runFor(Duration.ofMinutes(1));

        assertThat(silentAt).containsExactly(PATIENCE.multipliedBy(2).toNanos());
        assertThat(questions.asked).isEqualTo(1);
    }

    @Test
    void aProxyThatCannotReachTheOrdererGivesNoSignOfLife() {
        questions.answer = Status.UNAVAILABLE;

        time.runFor(Duration.ofMinutes(1));

        assertThat(silentAt).containsExactly(PATIENCE.multipliedBy(2).toNanos());
    }

    @Test
    void whatComesPieceByPieceIsHeard() {
        ClientStreamTracer tracer = life.newClientStreamTracer(
                ClientStreamTracer.StreamInfo.newBuilder().build(), new Metadata());
        for (int second = 0; second < 60; second++) {
            time.runFor(Duration.ofSeconds(1));
            tracer.inboundWireSize(1000);
        }

        assertThat(questions.asked).isZero();
        assertThat(silentAt).isEmpty();
    }

    @Test
    void asksNothingOnceItIsStopped() {
        life.stop();
        time.runFor(Duration.ofMinutes(1));

        assertThat(questions.asked).isZero();
    }

    /** Ends every call with the same answer, or never. */
    private static final class Questions extends ManagedChannel {
        @Nullable
        Status answer;

        int asked;
        String method = "";

        @Override
        public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
            asked++;
            this.method = method.getFullMethodName();
            return new ClientCall<>() {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    if (answer != null) {
                        listener.onClose(answer, new Metadata());
                    }
                }

                @Override
                public void request(int messages) {}

                @Override
                public void cancel(@Nullable String message, @Nullable Throwable cause) {}

                @Override
                public void halfClose() {}

                @Override
                public void sendMessage(Q message) {}
            };
        }

        @Override
        public ManagedChannel shutdown() {
            return this;
        }

        @Override
        public boolean isShutdown() {
            return false;
        }

        @Override
        public boolean isTerminated() {
            return false;
        }

        @Override
        public ManagedChannel shutdownNow() {
            return this;
        }

        @Override
        public boolean awaitTermination(long timeout, TimeUnit unit) {
            return true;
        }

        @Override
        public String authority() {
            return "orderer";
        }
    }
}
