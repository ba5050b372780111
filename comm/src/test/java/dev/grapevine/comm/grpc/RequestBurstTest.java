package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestBurstTest {
    @ParameterizedTest
    @CsvSource({"10, 2000000", "50, 300000", "50, 32769"})
    void aBurstAboveTheLimitOfIncompleteRequestsIsServedWhole(int calls, int bytes) throws Exception {
        ByteString request = ByteString.copyFromUtf8("0123456".repeat(bytes).substring(0, bytes));
        try (GuardedServer server =
                new GuardedServer(AdmissionLimits.ofProcess(6 << 20), ForkJoinPool.commonPool(), null, true)) {
            ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", server.port())
                    .usePlaintext()
                    .build();
            try {
                for (Future<ByteString> echo : Stream.generate(() -> call(channel, request))
                        .limit(calls)
                        .toList()) {
                    assertThat((Object) echo.get()).isEqualTo(request);
                }
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private static Future<ByteString> call(ManagedChannel channel, ByteString request) {
        return ClientCalls.futureUnaryCall(
                channel.newCall(GuardedServer.method(GuardedServer.UNLIMITED), CallOptions.DEFAULT), request);
    }
}
