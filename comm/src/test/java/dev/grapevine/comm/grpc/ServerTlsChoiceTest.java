package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import io.grpc.netty.shaded.io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.util.Optional;
import java.util.UUID;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class ServerTlsChoiceTest {
    private final SslContext client =
            ClientChannels.tls(Optional.empty(), new TestCa("tls-ca").trust().servers());

    /** The choices belong to the process, so each test has a server of its own. */
    private final String server = UUID.randomUUID().toString();

    @BeforeAll
    static void requireTheBundledImplementation() {
        Assumptions.assumeTrue(OpenSsl.isAvailable());
    }

    @Test
    void simultaneousConnectionsAllUseTheBundledImplementation() {
        assertThat(new SSLEngine[] {dial(), dial(), dial()}).allMatch(ServerTlsChoiceTest::isBundled);
    }

    @Test
    void eachHandshakeThatEndsWithoutACertificateChangesTheImplementation() throws SSLException {
        dial().closeInbound();
        SSLEngine second = dial();
        SSLEngine simultaneous = dial();
        second.closeInbound();

        assertThat(new SSLEngine[] {second, simultaneous}).noneMatch(ServerTlsChoiceTest::isBundled);
        assertThat(dial()).matches(ServerTlsChoiceTest::isBundled);
    }

    @Test
    void laterHandshakesInProgressDoNotHideAFailure() throws SSLException {
        SSLEngine first = dial();
        dial();
        first.closeInbound();

        assertThat(isBundled(dial())).isFalse();
    }

    private SSLEngine dial() {
        return client.newEngine(Buffers.ALL, server, 7051);
    }

    private static boolean isBundled(SSLEngine engine) {
        return engine instanceof ReferenceCountedOpenSslEngine;
    }
}
