package dev.grapevine.comm.grpc.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.comm.grpc.TestCa;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.security.KeyPairGenerator;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsContextsTest {
    private static final String HOST = "127.0.0.1";

    private final TestCa ca = new TestCa("tls-ca");

    /** Java's TLS serves a node with a rare key, and any client that has failed once as if it had one. */
    @ParameterizedTest
    @CsvSource({"TLSv1.2, true", "TLSv1.3, true", "TLSv1.2, false", "TLSv1.3, false"})
    void javasTlsResumesNoSessionOfAWithdrawnCa(String version, boolean rareKey) throws Exception {
        TlsCredentials node =
                rareKey ? ca.issue(HOST, KeyPairGenerator.getInstance("Ed25519").generateKeyPair()) : ca.issue(HOST);
        JdkTlsFallback fallback = new JdkTlsFallback();
        fallback.set(HOST, !rareKey);
        JdkTlsFallback.arrive(HOST);
        ClientTrust trust = new ClientTrust(true, ca.trust().clients());
        SslContext server = TlsContexts.server(new TlsSettings(node, node, true, ca.trust()), trust, fallback);
        SSLContext client = SSLContext.getInstance(version);
        client.init(
                new KeyManager[] {ca.issue(HOST).keyManager()},
                new TrustManager[] {TlsTrust.manager(ca.trust().servers())},
                null);
        connect(client, server);
        connect(client, server);

        trust.update(List.of());

        assertThatThrownBy(() -> connect(client, server)).hasMessageContaining(CertificateFaults.UNKNOWN_CA);
    }

    private static void connect(SSLContext client, SslContext server) {
        SSLEngine engine = client.createSSLEngine(HOST, 7051);
        engine.setUseClientMode(true);
        SslHandler serving = new SslHandler(server.newEngine(ByteBufAllocator.DEFAULT));
        EmbeddedChannel near = new EmbeddedChannel(new SslHandler(engine));
        EmbeddedChannel far = new EmbeddedChannel(serving);
        while (!near.outboundMessages().isEmpty() || !far.outboundMessages().isEmpty()) {
            forward(near, far);
            forward(far, near);
        }
        assertThat(serving.handshakeFuture().isSuccess()).isTrue();
    }

    private static void forward(EmbeddedChannel from, EmbeddedChannel to) {
        while (!from.outboundMessages().isEmpty()) {
            to.writeInbound(from.outboundMessages().remove());
        }
    }
}
