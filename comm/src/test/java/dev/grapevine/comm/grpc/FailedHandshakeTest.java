package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A handshake that fails for another reason than a rare key does not change which TLS implementation serves the other clients of its host. */
@Tag("system")
@Timeout(60)
class FailedHandshakeTest extends TransportFixture {
    private static final String HOST = "127.0.0.1";

    private final RealNode server = node("server", settings(ca, true));

    /** The server notices the end of a connection one task after it has closed it. */
    private boolean usesJavaTls() {
        for (int round = 0; round < 2; round++) {
            threads.group()
                    .forEach(thread ->
                            CompletableFuture.runAsync(() -> {}, thread).join());
        }
        return server.admission.rareClients().contains(HOST);
    }

    private void assertRefused(RawClient client) {
        assertThat(client.say(server.port(), ByteString.EMPTY).getCode()).isEqualTo(Status.Code.UNAVAILABLE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUntrustedCertificateChangesNothing(boolean hostHasARareKey) throws IOException {
        server.admission.rareClients().set(HOST, hostHasARareKey);

        assertRefused(new RawClient(ca, new TestCa("rogue").issue(HOST)));

        assertThat(usesJavaTls()).isEqualTo(hostHasARareKey);
    }

    @Test
    void aClientThatDoesNotTrustTheServerChangesNothing() throws IOException {
        assertRefused(new RawClient(otherCa, ca.issue(HOST)));

        assertThat(usesJavaTls()).isFalse();
    }

    @Test
    void aClientWithoutTlsChangesNothing() throws IOException {
        try (Socket client = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            client.getOutputStream().write("GET /healthz HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            byte[] unused = client.getInputStream().readAllBytes();
        }

        assertThat(usesJavaTls()).isFalse();
    }

    /** Its first attempt looks like that of a client with a rare key. */
    @Test
    void aClientWithoutACertificateGetsOneAttemptWithJavaTls() throws IOException {
        assertRefused(new RawClient(ca, null));
        assertThat(usesJavaTls()).isTrue();

        assertRefused(new RawClient(ca, null));
        assertThat(usesJavaTls()).isFalse();
    }
}
