package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.comm.grpc.host.HostResolver;
import dev.grapevine.comm.grpc.tls.TlsContexts;
import dev.grapevine.comm.grpc.wire.Reasons;
import dev.grapevine.proto.Endpoint;
import io.grpc.ManagedChannel;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every name but one resolves to the loopback address. */
@Timeout(60)
class ServerNameTest {
    private static final TestCa CA = new TestCa("tls-ca");
    private static final String UNKNOWN = "unknown.test";

    private final NameResolverProvider names = new HostResolver.Provider(
            host -> {
                if (host.equalsIgnoreCase(UNKNOWN)) {
                    throw new UnknownHostException(host);
                }
                return new InetAddress[] {InetAddress.getLoopbackAddress()};
            },
            1);
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    /** gRPC logs through the JDK's logging. */
    private final List<java.util.logging.Logger> loggers = Stream.of(
                    "io.grpc.internal.ManagedChannelImpl", "io.grpc.internal.ProxyDetectorImpl")
            .map(java.util.logging.Logger::getLogger)
            .toList();

    @BeforeEach
    void install() {
        NameResolverRegistry.getDefaultRegistry().register(names);
        loggers.forEach(logger -> logger.setFilter(line -> warnings.add(line.getMessage())));
    }

    @AfterEach
    void uninstall() {
        NameResolverRegistry.getDefaultRegistry().deregister(names);
        loggers.forEach(logger -> logger.setFilter(null));
    }

    @ParameterizedTest
    @CsvSource({
        "orderer.lab.test, orderer.lab.test",
        "orderer0, orderer0",
        "orderer_1.lab.test, orderer_1.lab.test",
        "orderer.lab.test., orderer.lab.test",
        "127.0.0.1, ''",
        "::1, ''"
    })
    void bothProvidersSendTheNameThatGoSends(String host, String name) throws Exception {
        assertThat(nameSent(host, false)).as("BoringSSL").isEqualTo(name);
        assertThat(nameSent(host, true)).as("JDK").isEqualTo(name);
        assertThat(warnings).isEmpty();
    }

    @Test
    void anUnknownHostIsReportedOnlyToTheCaller() {
        ManagedChannel channel =
                ClientChannels.to(new Endpoint(UNKNOWN, 7050), null).build();
        try {
            CompletableFuture<Status> end = new CompletableFuture<>();
            HealthCheck.send(channel, Duration.ofMinutes(1), end::complete);

            assertThat(Reasons.of(end.join())).startsWith("UNAVAILABLE: unknown host " + UNKNOWN);
            assertThat(warnings).isEmpty();
        } finally {
            channel.shutdownNow();
        }
    }

    @ParameterizedTest
    @CsvSource({"JDK, false", "JDK, true", "OPENSSL, false", "OPENSSL, true"})
    void theFirstCallReachesAJavaServerWhoseNameHasAnUnderscore(SslProvider provider, boolean withJdk)
            throws Exception {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .sslContext(GrpcSslContexts.configure(
                                SslContextBuilder.forServer(CA.issue("peer_0").keyManager()), provider)
                        .build())
                .build()
                .start();
        ManagedChannel channel = dial("peer_0", server.getPort(), withJdk);
        try {
            CompletableFuture<Status> end = new CompletableFuture<>();
            HealthCheck.send(channel, Duration.ofMinutes(1), end::complete);

            assertThat(Reasons.of(end.join())).startsWith("UNIMPLEMENTED");
        } finally {
            channel.shutdownNow();
            server.shutdownNow();
        }
    }

    private static ManagedChannel dial(String host, int port, boolean withJdk) {
        return ClientChannels.to(
                        new Endpoint(host, port),
                        TlsContexts.client(Optional.empty(), List.of(CA.certificate()), false, withJdk))
                .build();
    }

    private static String nameSent(String host, boolean withJdk) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(30_000);
            ManagedChannel channel = dial(host, server.getLocalPort(), withJdk);
            HealthCheck.send(channel, Duration.ofMinutes(1), status -> {});
            try (Socket client = server.accept()) {
                return nameInClientHello(new DataInputStream(client.getInputStream()));
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private static String nameInClientHello(DataInputStream hello) throws IOException {
        hello.skipNBytes(5 + 4 + 2 + 32); // the headers of record and message, the version, the random
        hello.skipNBytes(hello.readUnsignedByte()); // the session ID
        hello.skipNBytes(hello.readUnsignedShort()); // the cipher suites
        hello.skipNBytes(hello.readUnsignedByte()); // the compression methods
        int left = hello.readUnsignedShort();
        while (left > 0) {
            int type = hello.readUnsignedShort();
            byte[] extension = hello.readNBytes(hello.readUnsignedShort());
            if (type == 0) {
                return new String(extension, 5, extension.length - 5, StandardCharsets.US_ASCII);
            }
            left -= 4 + extension.length;
        }
        return "";
    }
}
