package dev.grapevine.interop.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.crypto.generate.ChainShape.Sample;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.security.GeneralSecurityException;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** The other side of a peer's handshakes. It presents a sample, and takes the peer's first byte after the handshake as acceptance. */
final class Counterpart {
    /** A Grapevine peer changes its TLS implementation after a handshake that BoringSSL could not complete, and may notice that late. */
    private static final int ATTEMPTS = 3;

    private static final int PATIENCE_MILLIS = 60_000;

    private final Sample sample;
    private final int number;

    /** @param number chooses the version of TLS and the loopback address from which it calls */
    Counterpart(Sample sample, int number) {
        this.sample = sample;
        this.number = number;
    }

    Sample sample() {
        return sample;
    }

    @Override
    public String toString() {
        return sample.description() + " with " + version();
    }

    private String version() {
        return number % 3 == 0 ? "TLSv1.2" : "TLSv1.3";
    }

    /** Whether the gRPC server at this port accepts the sample. Such a server speaks first. */
    boolean isAcceptedByGrpc(int port) throws IOException, GeneralSecurityException {
        return isAcceptedAt(port, "h2", "");
    }

    boolean isAcceptedByHttp(int port) throws IOException, GeneralSecurityException {
        return isAcceptedAt(port, "http/1.1", "GET /version HTTP/1.1\r\nHost: localhost\r\n\r\n");
    }

    private boolean isAcceptedAt(int port, String protocol, String request)
            throws IOException, GeneralSecurityException {
        // A peer remembers its choice of an implementation by the client's address.
        InetAddress own =
                InetAddress.getByAddress(new byte[] {127, 1, (byte) (number / 250), (byte) (number % 250 + 1)});
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port, own, 0)) {
                if (hearsPeer(socket, true, protocol, request)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Serves a peer's connections in a new thread, and yields whether the peer has accepted the sample. */
    CompletableFuture<Boolean> serve(ServerSocket listener) {
        CompletableFuture<Boolean> verdict = new CompletableFuture<>();
        Thread server = new Thread(() -> {
            try {
                boolean accepted = false;
                for (int attempt = 0; attempt < ATTEMPTS && !accepted; attempt++) {
                    try (Socket socket = listener.accept()) {
                        accepted = hearsPeer(socket, false, "h2", "");
                    }
                }
                verdict.complete(accepted);
            } catch (IOException | GeneralSecurityException | RuntimeException e) {
                verdict.completeExceptionally(new AssertionError(this + " has no verdict", e));
            }
        });
        server.setDaemon(true);
        server.start();
        return verdict;
    }

    /** A timeout is thrown, since it is no refusal. */
    private boolean hearsPeer(Socket socket, boolean asClient, String protocol, String request)
            throws IOException, GeneralSecurityException {
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(
                new KeyManager[] {new TlsCredentials(sample.shown(), sample.key()).keyManager()},
                InsecureTrustManagerFactory.INSTANCE.getTrustManagers(),
                null);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(PATIENCE_MILLIS);
        SSLSocket secured =
                (SSLSocket) tls.getSocketFactory().createSocket(socket, "localhost", socket.getPort(), true);
        secured.setUseClientMode(asClient);
        SSLParameters parameters = secured.getSSLParameters();
        parameters.setProtocols(new String[] {version()});
        parameters.setApplicationProtocols(new String[] {protocol});
        secured.setSSLParameters(parameters);
        try {
            secured.startHandshake();
            secured.getOutputStream().write(request.getBytes(US_ASCII));
            return secured.getInputStream().read() >= 0;
        } catch (SSLException | SocketException refused) {
            return false;
        }
    }
}
