package dev.grapevine.chaincode.server;

import com.google.common.base.Throwables;
import dev.grapevine.base.Printable;
import dev.grapevine.base.time.LogThrottle;
import dev.grapevine.chaincode.connection.ChaincodeMessages;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.StreamSettings;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.comm.grpc.ServerChannels;
import dev.grapevine.proto.Endpoint;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.peer.ChaincodeSupportGrpc;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server that chaincode dials. It opens at the first launch that needs it, so that peers with nothing but services can share a host. If the
 * peer uses TLS, the server demands a client certificate that it has issued for that very launch. Safe from any thread.
 */
public final class ChaincodeServer implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ChaincodeServer.class);

    /** Shims ping once a minute. */
    private static final long PING_SECONDS = 60;

    /** A chaincode that a debugger has paused answers no pings, so dev mode has a Go peer's interval. */
    private static final Duration DEV_PING = Duration.ofHours(2);

    /** The transactions that have waited for a launch get the CPU before the next certificate is issued. */
    private static final long AFTER_LAUNCH_MILLIS = 200;

    private static final long HANDSHAKE_SECONDS = 30;
    private static final long CLOSE_SECONDS = 2;
    private static final int CALLS_PER_CONNECTION = 4;

    private record Open(Server server, Endpoint address, Optional<EphemeralCa> ca) {}

    private final ServerSettings settings;
    private final String mspId;
    private final boolean tls;
    private final NettyThreads network;
    private final Executor afterLaunch;
    private final StreamSettings streams;
    private final Registry registry;
    private final LogThrottle refusals = new LogThrottle(1, Duration.ofSeconds(1));

    private @Nullable Open open;
    private boolean closed;

    /**
     * @param threads on which certificates are issued in advance
     * @throws IllegalArgumentException if dev mode is combined with TLS
     */
    public ChaincodeServer(
            ServerSettings settings,
            String mspId,
            boolean tls,
            NettyThreads network,
            Executor threads,
            StreamSettings streams) {
        if (tls && settings.devMode()) {
            throw new IllegalArgumentException(ServerSettings.DEV_MODE_NEEDS_PLAIN_TEXT);
        }
        this.settings = settings;
        this.mspId = mspId;
        this.tls = tls;
        this.network = network;
        this.afterLaunch = CompletableFuture.delayedExecutor(AFTER_LAUNCH_MILLIS, TimeUnit.MILLISECONDS, threads);
        this.streams = streams;
        this.registry = new Registry(tls, settings.devMode());
    }

    /** Lets the chaincode of a package register once. End the registration when the launch ends. */
    public synchronized Registration expect(PackageId id) throws IOException {
        Open server = opened();
        Registration registration = registry.expect(
                id, new PeerConnection(server.address(), mspId, server.ca().map(EphemeralCa::client)));
        CompletableFuture<Void> unused =
                registration.ready().thenRunAsync(() -> server.ca().ifPresent(EphemeralCa::prepare), afterLaunch);
        return registration;
    }

    /** Opens the server if it is not open yet, and returns the address that chaincodes are told. */
    public synchronized Endpoint open() throws IOException {
        return opened().address();
    }

    /** The open stream of a chaincode, whoever has started it. */
    public Optional<ChaincodeStream> stream(PackageId id) {
        return registry.find(id);
    }

    private Open opened() throws IOException {
        if (closed) {
            throw new IOException("this peer is stopping");
        }
        if (open == null) {
            open = listen();
        }
        return open;
    }

    private Open listen() throws IOException {
        Endpoint local = settings.listenAt();
        Endpoint advertised = settings.advertised();
        InetSocketAddress socket = local.toListen();
        NettyServerBuilder builder = ServerChannels.at(socket, network)
                // A message is only handed to the lane of its transaction, which needs no thread in between.
                .directExecutor()
                .maxInboundMessageSize(ChaincodeMessages.maxBytes())
                .maxConcurrentCallsPerConnection(CALLS_PER_CONNECTION)
                .handshakeTimeout(HANDSHAKE_SECONDS, TimeUnit.SECONDS)
                .maxConnectionIdle(PING_SECONDS, TimeUnit.SECONDS)
                .keepAliveTime(
                        (settings.devMode() ? DEV_PING : streams.pings().interval()).toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(streams.pings().timeout().toMillis(), TimeUnit.MILLISECONDS)
                .permitKeepAliveTime(PING_SECONDS / 2, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .addService(service());
        Optional<EphemeralCa> ca = tls ? Optional.of(new EphemeralCa()) : Optional.empty();
        if (ca.isPresent()) {
            builder.sslContext(ca.get().server(advertised.host(), registry::expects));
        }
        Server server = builder.build();
        try {
            server.start();
        } catch (IOException e) {
            server.shutdownNow();
            String cause =
                    socket.isUnresolved() ? "there is no such host" : Printable.reason(Throwables.getRootCause(e));
            throw new IOException(
                    "cannot listen for chaincode at " + local + ": " + cause + "; correct " + ServerSettings.LISTEN_KEY,
                    e);
        }
        Endpoint address = advertised.port() == 0 ? new Endpoint(advertised.host(), server.getPort()) : advertised;
        log.info("Listening for chaincode: port={} address={} tls={}", server.getPort(), address, tls);
        return new Open(server, address, ca);
    }

    private ServerServiceDefinition service() {
        return ServerServiceDefinition.builder(ChaincodeSupportGrpc.SERVICE_NAME)
                .addMethod(
                        ChaincodeMessages.bounded(ChaincodeSupportGrpc.getRegisterMethod()),
                        (call, headers) -> new RegisterCall(call, registry, streams, this::refused).begin())
                .build();
    }

    /** Without TLS anybody can cause refusals, so one is logged per second at most. */
    private void refused(String from, String reason) {
        if (refusals.admit(System.nanoTime()).isPresent()) {
            log.warn("Refused a chaincode's registration: from={} reason={}", from, reason);
        }
    }

    /** Ends all streams, and waits until the port is free. */
    @Override
    public synchronized void close() {
        closed = true;
        registry.endAll("this peer is stopping");
        if (open != null) {
            try {
                open.server().shutdownNow().awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
