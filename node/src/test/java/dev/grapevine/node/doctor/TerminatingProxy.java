package dev.grapevine.node.doctor;

import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/** Terminates TLS with its own certificate, and forwards the bytes over a second TLS connection. */
final class TerminatingProxy implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final SSLContext tls = SSLContext.getInstance("TLS");
    private final ServerSocket server;

    TerminatingProxy(TlsCredentials own, List<X509Certificate> cas, Endpoint target)
            throws GeneralSecurityException, IOException {
        tls.init(new KeyManager[] {own.keyManager()}, new TrustManager[] {TlsTrust.manager(cas)}, null);
        server = tls.getServerSocketFactory().createServerSocket(0, 5, InetAddress.getLoopbackAddress());
        threads.execute(() -> accept(target));
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    private void accept(Endpoint target) {
        try {
            while (!server.isClosed()) {
                Socket client = withHttp2((SSLSocket) server.accept());
                Socket backend =
                        withHttp2((SSLSocket) tls.getSocketFactory().createSocket(target.host(), target.port()));
                threads.execute(() -> copy(client, backend));
                threads.execute(() -> copy(backend, client));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private static Socket withHttp2(SSLSocket socket) {
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        return socket;
    }

    private static void copy(Socket from, Socket to) {
        try (to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException closed) {
            // One side has disconnected.
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
        threads.shutdown();
    }
}
