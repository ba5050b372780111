package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.memory.Account;
import dev.grapevine.comm.grpc.RawHttp2;
import dev.grapevine.comm.grpc.RealNode;
import dev.grapevine.comm.grpc.response.Recipient;
import dev.grapevine.comm.grpc.response.ResponseQueue;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("full")
class StalledReadersTest {
    private static final Duration LONG = Duration.ofHours(1);

    /** After a network partition not even the reset can be written, and the memory must not wait for that. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1 << 30})
    void aClientThatReadsNothingLosesItsMemoryToAWaitingCall(int window) throws Exception {
        try (GuardedServer server = new GuardedServer(new AdmissionLimits(9, 1 << 20, 1 << 20, 1 << 10, LONG, LONG));
                RawHttp2 client = new RawHttp2(server.port(), window);
                ResponseQueue.Call other =
                        ResponseQueue.ofProcess().open(new Recipient("other", 1, () -> true, why -> {}))) {
            client.growConnectionWindow(1 << 30);
            client.open(GuardedServer.STREAM);
            client.send(GuardedServer.BLOCK, false);
            assertThat(server.answered.poll(RealNode.PATIENCE_SECONDS, TimeUnit.SECONDS))
                    .isNotNull();
            assertThat(server.refusals).isEmpty();

            CompletableFuture<Boolean> reserved = new CompletableFuture<>();
            assertThat(other.tryReserve(Account.LARGE_RESPONSES.quota().limit(), () -> reserved.complete(true)))
                    .isFalse();

            assertThat(reserved).succeedsWithin(Duration.ofSeconds(30));
            assertThat(server.refusals.poll(RealNode.PATIENCE_SECONDS, TimeUnit.SECONDS))
                    .isEqualTo("unread-answer");
        }
    }
}
