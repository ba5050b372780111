package dev.grapevine.orderer;

import dev.grapevine.comm.grpc.admission.Admission;
import dev.grapevine.comm.grpc.admission.AdmissionLimits;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsProvider;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.server.ClientCertificates;
import dev.grapevine.node.server.ListenFailure;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Verdict;
import io.grpc.Server;
import io.grpc.ServerInterceptors;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.common.Block;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A development orderer on the network: listens, and closes the orderer with itself. */
public final class OrdererServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(OrdererServer.class);
    private static final int MAX_MESSAGE_BYTES = 100 * 1024 * 1024;

    /** The largest transaction must fit with the overhead of its frames. An eighth of the heap applies if that is less. */
    private static final long INCOMPLETE_REQUEST_BYTES = 128L << 20;

    private static final long KEEP_ALIVE_FLOOR_SECONDS = 60;
    private static final long GRACE_SECONDS = 5;

    private final DevelopmentOrderer orderer;
    private final Server server;
    private final Admission admission;

    private OrdererServer(DevelopmentOrderer orderer, Server server, Admission admission) {
        this.admission = admission;
        this.orderer = orderer;
        this.server = server;
    }

    /**
     * How connections are secured.
     *
     * @param own what the server presents
     * @param clientRoots the authorities of the certificates that clients must present; none if they need not
     */
    public record Tls(TlsCredentials own, List<X509Certificate> clientRoots) {
        public Tls {
            clientRoots = List.copyOf(clientRoots);
        }

        private SslContext context() throws IOException {
            SslContextBuilder builder = TlsProvider.configure(SslContextBuilder.forServer(own.keyManager()));
            if (!clientRoots.isEmpty()) {
                builder.trustManager(TlsTrust.manager(clientRoots)).clientAuth(ClientAuth.REQUIRE);
            }
            return builder.build();
        }
    }

    /**
     * Opens the orderer of a described network, and listens with its TLS certificate.
     *
     * @param data the directory of the chains
     * @param clientRoots the CAs of the TLS certificates that clients must present; empty if clients need none
     * @param channels the genesis blocks of channels to serve in addition to the stored ones
     */
    public static OrdererServer start(
            MemberFiles self,
            Path data,
            Endpoint listen,
            List<X509Certificate> clientRoots,
            Collection<Block> channels,
            NodeResources resources)
            throws IOException {
        TlsCredentials own = TlsCredentials.ofFiles(
                self.tls().resolve("server.crt"), self.tls().resolve("server.key"));
        return start(self, data, listen, Optional.of(new Tls(own, clientRoots)), channels, resources);
    }

    /** Opens the orderer of a described network, and listens without TLS if {@code tls} is empty. */
    public static OrdererServer start(
            MemberFiles self,
            Path data,
            Endpoint listen,
            Optional<Tls> tls,
            Collection<Block> channels,
            NodeResources resources)
            throws IOException {
        SignatureProvider provider = SignatureProvider.fastest();
        Verdict<X509SigningIdentity> identity = self.readIdentity(provider);
        if (!identity.isAccepted()) {
            throw new IOException("cannot use the identity in " + self.directory() + ": "
                    + identity.rejection().detail());
        }
        DevelopmentOrderer orderer = DevelopmentOrderer.open(data, identity.value(), provider);
        try {
            for (Block genesis : channels) {
                orderer.join(genesis);
            }
            return start(orderer, listen.toListen(), tls, resources);
        } catch (IOException | RuntimeException e) {
            orderer.close();
            throw e;
        }
    }

    /**
     * Listens.
     *
     * @param address port 0 takes a free one
     * @param tls empty for plain text, which is for tests
     * @throws IOException if the address is in use
     */
    public static OrdererServer start(
            DevelopmentOrderer orderer, InetSocketAddress address, Optional<Tls> tls, NodeResources resources)
            throws IOException {
        boolean mutual = tls.filter(with -> !with.clientRoots().isEmpty()).isPresent();
        NettyServerBuilder builder = NettyServerBuilder.forAddress(address)
                .bossEventLoopGroup(resources.netty().group())
                .workerEventLoopGroup(resources.netty().group())
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .permitKeepAliveTime(KEEP_ALIVE_FLOOR_SECONDS, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addService(ServerInterceptors.intercept(
                        orderer.service(resources.services(), mutual, ClientCertificates::current),
                        new ClientCertificates(),
                        Admission.limit(Integer.MAX_VALUE)));
        Admission admission = new Admission(
                AdmissionLimits.ofProcess(INCOMPLETE_REQUEST_BYTES),
                (from, why) -> log.debug("Closed a client connection: client={} reason={}", from, why));
        resources.clientObserver().ifPresent(observer -> admission.onFailedHandshake(observer::handshakeFailed));
        admission.guard(builder, resources.netty().server(), resources.services());
        if (tls.isPresent()) {
            builder.sslContext(tls.get().context());
        }
        Server server = builder.build();
        try {
            server.start();
            log.info("Orderer is listening on {}:{}", address.getHostString(), server.getPort());
            return new OrdererServer(orderer, server, admission);
        } catch (IOException e) {
            server.shutdownNow();
            throw ListenFailure.of(address, "--listen", e);
        }
    }

    public DevelopmentOrderer orderer() {
        return orderer;
    }

    public int port() {
        return server.getPort();
    }

    @Override
    public void close() {
        server.shutdown();
        admission.dismissAll();
        try {
            if (!server.awaitTermination(GRACE_SECONDS, TimeUnit.SECONDS)) {
                log.warn("Some calls were still running at shutdown");
                server.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        orderer.close();
    }
}
