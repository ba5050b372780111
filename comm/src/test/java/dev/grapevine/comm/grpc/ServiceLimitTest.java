package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.memory.Account;
import dev.grapevine.proto.memory.Quota;
import io.grpc.Attributes;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.junit.jupiter.api.Test;

class ServiceLimitTest {
    private static final int SIZE = 10_000;

    private final Quota served = Quota.separate(Account.SERVED_REQUESTS, SIZE);
    private final InboundConnection connection = new InboundConnection("/127.0.0.1:1", () -> {});
    private final InboundCall request = new InboundCall(
            new InboundConnections(AdmissionLimits.ofProcess(), (from, why) -> {}),
            connection,
            false,
            status -> {},
            () -> true);
    private final List<String> events = new ArrayList<>();

    private final class Call extends ServerCall<ByteString, ByteString> {
        private final String method;

        Call(MethodDescriptor<?, ?> method) {
            this.method = method.getFullMethodName();
        }

        @Override
        public void request(int messages) {}

        @Override
        public void sendHeaders(Metadata headers) {}

        @Override
        public void sendMessage(ByteString message) {}

        @Override
        public void close(Status status, Metadata trailers) {
            events.add(status.getCode().name());
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public Attributes getAttributes() {
            return Attributes.newBuilder()
                    .set(InboundCall.OF_TRANSPORT, connection)
                    .build();
        }

        @Override
        public MethodDescriptor<ByteString, ByteString> getMethodDescriptor() {
            return GuardedServer.method(GuardedServer.UNARY).toBuilder()
                    .setFullMethodName(method)
                    .build();
        }
    }

    private ServerCall.Listener<ByteString> receiveRequest() {
        connection.requests.put(1, request);
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of(InboundCall.STREAM.toString(), Metadata.ASCII_STRING_MARSHALLER), "1");
        ServerCall.Listener<ByteString> listener = new ServiceLimit(1, served)
                .interceptCall(
                        new Call(GuardedServer.method(GuardedServer.UNARY)),
                        headers,
                        (call, metadata) -> new ServerCall.Listener<>() {
                            @Override
                            public void onMessage(ByteString message) {
                                events.add("message");
                            }
                        });
        request.bring(SIZE, 0);
        listener.onMessage(ByteString.copyFrom(new byte[SIZE]));
        return listener;
    }

    /** gRPC's deadline timer holds the service's listener until the call's last task has run. */
    @Test
    void aRefusedRequestNeverReachesTheServiceAndItsCallStillEnds() {
        served.open().add(1);
        List<Runnable> backlog = new ArrayList<>();

        receiveRequest().onHalfClose();
        request.execute(() -> events.add("last task"), backlog::add);
        request.end();
        backlog.forEach(Runnable::run);

        assertThat(events).containsExactly("RESOURCE_EXHAUSTED", "last task");
        assertThat(connection.held()).isZero();
    }

    private boolean admits(ServiceLimit limit, MethodDescriptor<?, ?> method) {
        events.clear();
        limit.interceptCall(new Call(method), new Metadata(), (call, metadata) -> new ServerCall.Listener<>() {})
                .onHalfClose();
        return events.isEmpty();
    }

    @Test
    void aFullGatewayRefusesNewTransactionsBeforeTheEndorsedOnes() {
        ServiceLimit limit = new ServiceLimit(2, any -> Optional.empty());
        assertThat(admits(limit, GatewayGrpc.getEndorseMethod())).isTrue();
        assertThat(admits(limit, GatewayGrpc.getCommitStatusMethod())).isTrue();

        assertThat(admits(limit, GatewayGrpc.getEndorseMethod())).isFalse();
        assertThat(admits(limit, GatewayGrpc.getEvaluateMethod())).isFalse();
        assertThat(admits(limit, GatewayGrpc.getSubmitMethod())).isTrue();
        assertThat(admits(limit, GatewayGrpc.getCommitStatusMethod())).isTrue();
        assertThat(admits(limit, GatewayGrpc.getCommitStatusMethod())).isFalse();
    }

    @Test
    void aSecondRequestOfAUnaryCallIsLeftForGrpcToRefuse() {
        receiveRequest().onMessage(ByteString.EMPTY);

        assertThat(events).containsExactly("message", "message");
        request.end();
    }

    @Test
    void bytesThatArriveWhileACallIsServedAreReleasedWithIt() {
        receiveRequest().onHalfClose();
        request.bring(256, 0);

        request.answered();
        request.end();

        assertThat(events).containsExactly("message");
        assertThat(connection.held()).isZero();
    }
}
