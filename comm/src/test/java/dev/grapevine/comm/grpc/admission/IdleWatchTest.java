package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.comm.grpc.RawHttp2;
import java.time.Duration;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class IdleWatchTest {
    private static final int MIB = 1 << 20;

    /** The client responds to no ping. */
    @ParameterizedTest
    @CsvSource({GuardedServer.UNARY + ", true", "/test.Echo/Unknown, false"})
    void anIdleConnectionIsKeptAndPingedOnlyIfAServiceHasRespondedOnIt(String path, boolean isKept) throws Exception {
        AdmissionLimits limits = new AdmissionLimits(9, MIB, MIB, 1024, Duration.ofMinutes(1), Duration.ofSeconds(1));
        try (GuardedServer server = new GuardedServer(limits);
                RawHttp2 client = new RawHttp2(server.port())) {
            client.open(path);
            client.send("hello", true);
            client.awaitEnd();
            client.awaitRoundTrip();

            assertThat(client.awaitPings(2)).isEqualTo(isKept);
        }
    }
}
