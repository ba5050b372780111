package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class CallThreadsTest {
    private static final MethodDescriptor<SignedProposal, ProposalResponse> UNARY =
            EndorserGrpc.getProcessProposalMethod();

    private final List<String> threads = new CopyOnWriteArrayList<>();

    @ParameterizedTest
    @CsvSource({"true, network", "false, service"})
    void aUnaryCallStartsOnTheNetworkOnlyWhileAServiceThreadIsFreeAndIsNeverServedThere(boolean hasRoom, String start)
            throws IOException {
        ServerCallHandler<SignedProposal, ProposalResponse> service = ServerCalls.asyncUnaryCall((request, client) -> {
            noteThread();
            client.onNext(ProposalResponse.getDefaultInstance());
            client.onCompleted();
        });
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .directExecutor()
                .callExecutor(new CallThreads(task -> new Thread(task, "service").start(), () -> hasRoom))
                .addService(ServerServiceDefinition.builder(EndorserGrpc.SERVICE_NAME)
                        .addMethod(UNARY, (call, headers) -> {
                            noteThread();
                            return service.startCall(call, headers);
                        })
                        .build())
                .build()
                .start();
        ManagedChannel client = Grpc.newChannelBuilderForAddress(
                        "localhost", server.getPort(), InsecureChannelCredentials.create())
                .build();
        try {
            ProposalResponse unused = ClientCalls.blockingUnaryCall(
                    client, UNARY, CallOptions.DEFAULT, SignedProposal.getDefaultInstance());
        } finally {
            client.shutdownNow();
            server.shutdownNow();
        }

        assertThat(threads).containsExactly(start, "service");
    }

    private void noteThread() {
        threads.add(Thread.currentThread().getName().equals("service") ? "service" : "network");
    }
}
