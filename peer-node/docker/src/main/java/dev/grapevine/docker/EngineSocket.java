package dev.grapevine.docker;

import dev.grapevine.comm.grpc.host.Sockets;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.pem.SystemCas;
import dev.grapevine.proto.Endpoint;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/**
 * A connection to the engine, over a Unix socket, TCP or TLS. One thread writes and then reads. An interrupt of that thread closes the
 * connection, and so may any other thread.
 *
 * @param host for the header {@code Host}
 */
record EngineSocket(SocketChannel channel, InputStream in, OutputStream out, String host) implements Closeable {
    private static final int CONNECT_MILLIS = 30_000;

    static EngineSocket open(String endpoint, Optional<DockerSettings.Tls> tls) throws IOException {
        String[] parts = endpoint.split("://", 2);
        String scheme = parts.length == 2 ? parts[0] : "";
        return switch (scheme) {
            case "unix" -> plain(SocketChannel.open(UnixDomainSocketAddress.of(parts[1])), "docker");
            case "tcp", "http" -> tcp(address(parts[1]), tls);
            case "https" ->
                tcp(
                        address(parts[1]),
                        tls.or(() -> Optional.of(
                                new DockerSettings.Tls(Optional.empty(), Optional.empty(), Optional.empty()))));
            default -> throw new IOException("the endpoint must begin with unix://, tcp://, http:// or https://");
        };
    }

    private static Endpoint address(String text) throws IOException {
        return Endpoint.parse(text.replaceFirst("/$", ""))
                .accepted()
                .orElseThrow(() -> new IOException("'" + text + "' is not host:port"));
    }

    private static EngineSocket plain(SocketChannel channel, String host) {
        return new EngineSocket(channel, Channels.newInputStream(channel), Channels.newOutputStream(channel), host);
    }

    private static EngineSocket tcp(Endpoint address, Optional<DockerSettings.Tls> tls) throws IOException {
        SocketChannel channel = Sockets.tcp(address, CONNECT_MILLIS);
        try {
            // The wait for a container has no traffic for as long as the container runs.
            channel.socket().setKeepAlive(true);
            if (tls.isEmpty()) {
                return plain(channel, address.toString());
            }
            SSLSocket secured = secure(channel.socket(), address, tls.get());
            return new EngineSocket(channel, secured.getInputStream(), secured.getOutputStream(), address.toString());
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    /** Completes the handshake, and checks the host name as Go does, because Java refuses names with an underscore. */
    static SSLSocket secure(Socket connected, Endpoint address, DockerSettings.Tls files) throws IOException {
        SSLSocket secured = (SSLSocket)
                context(files).getSocketFactory().createSocket(connected, address.host(), address.port(), true);
        secured.setSoTimeout(CONNECT_MILLIS);
        secured.startHandshake();
        secured.setSoTimeout(0);
        TlsTrust.requireHost((X509Certificate) secured.getSession().getPeerCertificates()[0], address.host());
        return secured;
    }

    private static SSLContext context(DockerSettings.Tls files) throws IOException {
        try {
            KeyManager[] own = files.certificate().isPresent() && files.key().isPresent()
                    ? new KeyManager[] {
                        TlsCredentials.ofFiles(
                                        files.certificate().get(), files.key().get())
                                .keyManager()
                    }
                    : null;
            TrustManager[] trusted = {
                TlsTrust.manager(
                        files.ca().isPresent()
                                ? PemText.read(files.ca().get()).certificates()
                                : SystemCas.of(System.getenv(), "vm.docker.tls.enabled and vm.docker.tls.ca.file"))
            };
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(own, trusted, null);
            return context;
        } catch (GeneralSecurityException | IllegalArgumentException | UncheckedIOException e) {
            throw new IOException("the files of vm.docker.tls cannot be used: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
