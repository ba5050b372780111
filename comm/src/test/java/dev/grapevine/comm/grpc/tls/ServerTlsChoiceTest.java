package dev.grapevine.comm.grpc.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.TestCa;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSsl;
import io.grpc.netty.shaded.io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerTlsChoiceTest {
    private final List<X509Certificate> roots = new TestCa("tls-ca").trust().servers();
    private final SslContext client = ClientChannels.tls(Optional.empty(), roots);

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
    void aHandshakeThatEndsWithoutACertificateChangesTheImplementation() throws SSLException {
        dial().closeInbound();
        SSLEngine second = dial();
        SSLEngine simultaneous = dial();
        second.closeInbound();

        assertThat(new SSLEngine[] {second, simultaneous}).noneMatch(ServerTlsChoiceTest::isBundled);
    }

    /** Only one of the host's addresses works. The others accept connections and close them. */
    @ParameterizedTest
    @CsvSource({"1, 0", "2, 0", "2, 1", "4, 0", "4, 3"})
    void eachAddressOfAHostIsTriedWithBothImplementations(int addresses, int working) throws SSLException {
        Set<Boolean> tried = new HashSet<>();
        for (int attempt = 0; attempt < 2 * addresses; attempt++) {
            SSLEngine engine = dial();
            if (attempt % addresses == working) {
                tried.add(isBundled(engine));
            }
            engine.closeInbound();
        }

        assertThat(tried).containsExactlyInAnyOrder(true, false);
    }

    @Test
    void laterHandshakesInProgressDoNotHideAFailure() throws SSLException {
        SSLEngine first = dial();
        dial();
        first.closeInbound();

        assertThat(isBundled(dial())).isFalse();
    }

    /** A host may have one address that accepts connections and closes them, and another that works. Their handshakes then take turns. */
    @Test
    void aServerThatHasShownARareKeyIsDialledWithJavaUntilItShowsAnotherKey() throws SSLException {
        ServerTlsChoice choice = new ServerTlsChoice();
        Function<Boolean, SSLEngine> engines = java -> TlsContexts.client(Optional.empty(), roots, false, java)
                .newEngine(ByteBufAllocator.DEFAULT, server, 7051);
        choice.shown(engines.apply(true), TlsKeyKind.RARE);

        choice.newEngine(server, 7051, engines).closeInbound();
        SSLEngine afterFailure = choice.newEngine(server, 7051, engines);
        choice.shown(afterFailure, TlsKeyKind.COMMON);

        assertThat(isBundled(afterFailure)).isFalse();
        assertThat(choice.newEngine(server, 7051, engines)).matches(ServerTlsChoiceTest::isBundled);
    }

    private SSLEngine dial() {
        return client.newEngine(ByteBufAllocator.DEFAULT, server, 7051);
    }

    private static boolean isBundled(SSLEngine engine) {
        return engine instanceof ReferenceCountedOpenSslEngine;
    }
}
