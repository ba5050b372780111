package dev.grapevine.comm.grpc.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.ChainShape;
import dev.grapevine.crypto.generate.ChainShape.Sample;
import dev.grapevine.crypto.pem.Pem;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.FutureTask;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The expected verdicts are Go's, which {@code TlsChainsTest} confirms beside a Go peer. */
class ChainTrustTest {
    private static X509Certificate[] shown(Sample sample) {
        return sample.shown().toArray(X509Certificate[]::new);
    }

    private static void dial(Sample sample) throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        X509ExtendedTrustManager trust = TlsTrust.manager(sample.trusted());
        tls.init(null, new X509ExtendedTrustManager[] {trust}, null);
        SSLEngine engine = tls.createSSLEngine(sample.host(), 443);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        trust.checkServerTrusted(shown(sample), "UNKNOWN", engine);
    }

    @ParameterizedTest
    @MethodSource("dev.grapevine.crypto.generate.ChainShape#all")
    void acceptsAndRefusesWhatGoDoes(ChainShape shape) {
        Sample sample = shape.sample();

        Throwable ofClient =
                catchThrowable(() -> TlsTrust.manager(sample.trusted()).checkClientTrusted(shown(sample), "UNKNOWN"));
        Throwable ofServer = catchThrowable(() -> dial(sample));

        assertVerdict(ofClient, shape.isAcceptedAsClient() && sample.isReadableByJava());
        assertVerdict(ofServer, shape.isAcceptedAsServer() && sample.isReadableByJava());
    }

    private static void assertVerdict(Throwable refusal, boolean accepted) {
        if (accepted) {
            assertThat(refusal).isNull();
        } else {
            assertThat(refusal).isInstanceOf(CertificateException.class);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "unknown root that is sent, not from a trusted CA: its issuer is CN=middle",
        "root with a trusted name and another key, the same name as a trusted one",
        "leaf that has expired, its TLS certificate has expired",
        "leaf that is not valid yet, or a clock is wrong",
        "root that has expired, is invalid: CN=root",
        "root with path length 0, path length constraint",
        "intermediate for clients, exclude serverAuth",
        "leaf signed with SHA-1, is insecure",
        "leaf with an IPv4-mapped address, is an IPv4-mapped IPv6 address",
        "leaf without a subject, has a form that Java cannot read"
    })
    void namesTheFault(String shape, String fault) {
        Sample sample = ChainShape.named(shape).sample();

        assertThat(TlsTrust.refusal(sample.shown(), sample.trusted()).orElseThrow())
                .contains(fault);
    }

    @Test
    void checksTheHostOfASocketThatAsksForIt() throws Exception {
        handshake(ChainShape.named("ordinary").sample());

        assertThatThrownBy(() ->
                        handshake(ChainShape.named("leaf for another host").sample()))
                .hasMessageContaining("not for localhost but for example.com");
    }

    @Test
    void anMlDsaKeyServesACaButNoLeaf() throws Exception {
        Sample sample = ChainShape.named("intermediate with ML-DSA").sample();
        handshake(sample);

        X509Certificate leaf = sample.shown().get(1);
        String fault = "has an ML-DSA key, which Grapevine's TLS library cannot use";
        assertThat(TlsTrust.refusal(List.of(leaf), sample.trusted()).orElseThrow())
                .contains(fault);
        ByteString text = pem(leaf.getEncoded());
        assertThatThrownBy(() -> TlsCredentials.ofPem(text, text)).hasMessageContaining(fault);
    }

    private static void handshake(Sample sample) throws Exception {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(
                new KeyManager[] {new TlsCredentials(sample.shown(), sample.key()).keyManager()},
                new X509ExtendedTrustManager[] {TlsTrust.manager(sample.trusted())},
                null);
        try (ServerSocket listener =
                        tls.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket plain = new Socket(listener.getInetAddress(), listener.getLocalPort());
                SSLSocket client =
                        (SSLSocket) tls.getSocketFactory().createSocket(plain, sample.host(), plain.getPort(), true);
                Socket server = listener.accept()) {
            new Thread(new FutureTask<>(() -> server.getInputStream().read())).start();
            SSLParameters parameters = client.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            client.setSSLParameters(parameters);
            client.startHandshake();
            client.shutdownOutput();
        }
    }

    @Test
    void trustsNobodyWithoutAnchorsOrCertificates() {
        Sample sample = ChainShape.named("ordinary").sample();

        assertThat(TlsTrust.refusal(sample.shown(), List.of())).isPresent();
        assertThat(TlsTrust.refusal(List.of(), sample.trusted())).isPresent();
    }

    @Test
    void aCaThatOnlyGoCanReadLeavesTheOthersTrusted() throws Exception {
        X509Certificate nameless =
                ChainShape.named("leaf without a subject").sample().shown().get(0);
        X509Certificate ordinary =
                ChainShape.named("ordinary").sample().trusted().get(0);

        assertThat(TlsTrust.ofPem(List.of(pem(nameless.getEncoded()), pem(ordinary.getEncoded())))
                        .servers())
                .containsExactly(ordinary);
        assertThatThrownBy(() -> TlsTrust.ofPem(List.of(pem(new byte[] {1})))).hasMessageContaining("cannot be read");
    }

    private static ByteString pem(byte[] der) {
        return Pem.encode("CERTIFICATE", ByteString.copyFrom(der));
    }
}
