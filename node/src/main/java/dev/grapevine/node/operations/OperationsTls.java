package dev.grapevine.node.operations;

import dev.grapevine.base.Printable;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.pem.TlsPath;
import dev.grapevine.node.config.TlsConfiguration;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;

/**
 * The TLS side of the operations endpoint. As in Fabric, a client that shows a certificate is always checked; whether it must
 * show one is a setting.
 *
 * @param chain what the endpoint presents, the leaf first
 */
public record OperationsTls(
        KeyManager key, TrustManager trust, boolean clientAuthRequired, List<X509Certificate> chain) {
    public OperationsTls {
        chain = List.copyOf(chain);
    }

    /**
     * Reads the files that the configuration names.
     *
     * @throws IOException if one of them cannot be read or used, saying which
     */
    public static OperationsTls load(TlsConfiguration settings) throws IOException {
        try {
            TlsCredentials own = TlsCredentials.ofFiles(settings.certificate(), settings.key());
            List<X509Certificate> clients = settings.clientRootCas().stream()
                    .flatMap(file -> new TlsPath(file).authorities().certificates().stream())
                    .toList();
            return new OperationsTls(
                    own.keyManager(), TlsTrust.manager(clients), settings.clientAuthRequired(), own.chain());
        } catch (IllegalArgumentException | UncheckedIOException e) {
            throw new IOException("operations.tls cannot be used: " + Printable.reason(e), e);
        }
    }

    /** Returns a new context, which can resume no session of another one. A resumed session would outlive the client's certificate. */
    SSLContext context() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(new KeyManager[] {key}, new TrustManager[] {trust}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has TLS", e);
        }
    }

    /** @param tasks where certificates are checked and keys used */
    SslHandler handler(Executor tasks) {
        SSLEngine engine = context().createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        if (clientAuthRequired) {
            engine.setNeedClientAuth(true);
        } else {
            engine.setWantClientAuth(true);
        }
        return new SslHandler(engine, tasks);
    }
}
