package dev.grapevine.node.server;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.node.metrics.PrometheusMeters;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsResponse;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.gateway.EvaluateResponse;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SignedChaincodeEventsRequest;
import org.hyperledger.fabric.protos.gossip.Empty;
import org.hyperledger.fabric.protos.gossip.GossipGrpc;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("system")
class ServerMetricsTest {
    private static final class Gateway extends GatewayGrpc.GatewayImplBase {
        @Override
        public void evaluate(EvaluateRequest request, StreamObserver<EvaluateResponse> client) {
            client.onError(Status.FAILED_PRECONDITION.asRuntimeException());
        }

        @Override
        public void chaincodeEvents(
                SignedChaincodeEventsRequest request, StreamObserver<ChaincodeEventsResponse> client) {
            client.onNext(ChaincodeEventsResponse.getDefaultInstance());
            client.onNext(ChaincodeEventsResponse.getDefaultInstance());
            client.onCompleted();
        }
    }

    /** The transport reports a cancelled call as CANCELLED, and a client process that has exited as UNAVAILABLE. */
    @ParameterizedTest
    @EnumSource(names = {"CANCELLED", "UNAVAILABLE"})
    void aDeliverStreamWhoseClientHasLeftEndsAsUnknown(Status.Code code) {
        PrometheusMeters meters = new PrometheusMeters();
        ServerMetrics metrics = new ServerMetrics(List.of(new DeliverGrpc.DeliverImplBase() {}.bindService()), meters);

        metrics.newServerStreamTracer("protos.Deliver/DeliverFiltered", new Metadata())
                .streamClosed(code.toStatus());

        assertThat(meters.scrape().replace("\"", ""))
                .contains(
                        "grpc_server_stream_request_duration_count{code=Unknown,method=DeliverFiltered,service=protos_Deliver} 1");
    }

    @Test
    void countsCallsMessagesAndConnectionsUnderFabricsNames() throws Exception {
        PrometheusMeters meters = new PrometheusMeters();
        List<ServerServiceDefinition> services = List.of(new Gateway().bindService());
        NettyServerBuilder builder = NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addServices(services);
        new ServerMetrics(services, meters).addTo(builder);
        Server server = builder.build().start();
        ManagedChannel channel = NettyChannelBuilder.forAddress(
                        server.getListenSockets().get(0))
                .usePlaintext()
                .build();
        try {
            GatewayGrpc.GatewayBlockingStub gateway = GatewayGrpc.newBlockingStub(channel);
            assertThatThrownBy(() -> gateway.evaluate(EvaluateRequest.getDefaultInstance()))
                    .hasMessageContaining("FAILED_PRECONDITION");
            gateway.chaincodeEvents(SignedChaincodeEventsRequest.getDefaultInstance())
                    .forEachRemaining(event -> {});
            assertThatThrownBy(() -> GossipGrpc.newBlockingStub(channel).ping(Empty.getDefaultInstance()))
                    .hasMessageContaining("UNIMPLEMENTED");
            channel.shutdown();

            String evaluate = "method=Evaluate,service=gateway_Gateway}";
            String events = "method=ChaincodeEvents,service=gateway_Gateway}";
            eventually(() -> assertThat(meters.scrape().replace("\"", "").lines())
                    .contains(
                            "grpc_server_unary_requests_received{" + evaluate + " 1",
                            "grpc_server_unary_requests_completed{code=FailedPrecondition," + evaluate + " 1",
                            "grpc_server_unary_request_duration_count{code=FailedPrecondition," + evaluate + " 1",
                            "grpc_server_stream_requests_received{" + events + " 1",
                            "grpc_server_stream_requests_completed{code=OK," + events + " 1",
                            "grpc_server_stream_request_duration_count{code=OK," + events + " 1",
                            "grpc_server_stream_messages_received{" + events + " 1",
                            "grpc_server_stream_messages_sent{" + events + " 2",
                            "grpc_comm_conn_opened 1",
                            "grpc_comm_conn_closed 1")
                    .noneMatch(line -> line.contains("Ping") || line.contains("unary_messages")));
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }
}
