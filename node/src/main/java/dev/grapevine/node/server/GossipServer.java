package dev.grapevine.node.server;

import dev.grapevine.comm.grpc.GrpcTransport;
import dev.grapevine.comm.grpc.admission.Admission;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Meters;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The one gRPC server of a node: gossip, and beside it the services for clients, if there are any. */
public final class GossipServer {
    private static final long PATIENCE_SECONDS = 2;

    /** After a drain only streams are left, and the last messages to other peers need no longer than this. */
    private static final long DRAINED_MILLIS = 500;

    private final Server server;
    private final Admission admission;
    private final OpenCalls calls;
    private final InetSocketAddress address;

    private GossipServer(Server server, Admission admission, OpenCalls calls) {
        this.admission = admission;
        this.server = server;
        this.calls = calls;
        this.address = (InetSocketAddress) server.getListenSockets().get(0);
    }

    /**
     * Listens.
     *
     * @param listenAddress {@code host:port}; port 0 takes a free one
     * @param setting names the source of that address in an error
     * @param services made by {@link #forClients}
     * @throws IOException if the address cannot be bound
     */
    public static GossipServer start(
            String listenAddress,
            String setting,
            EventLoopGroup network,
            Executor executor,
            GrpcTransport transport,
            Admission admission,
            List<ServerServiceDefinition> services,
            Meters meters)
            throws IOException {
        InetSocketAddress address =
                Endpoint.parseListening(listenAddress).value().toListen();
        NettyServerBuilder builder = NettyServerBuilder.forAddress(address)
                .bossEventLoopGroup(network)
                .workerEventLoopGroup(network);
        admission.reportTo(meters);
        transport.configure(builder, executor, admission);
        List<ServerServiceDefinition> all =
                Stream.concat(Stream.of(transport.service()), services.stream()).toList();
        builder.addServices(all);
        new ServerMetrics(all, meters).addTo(builder);
        OpenCalls calls = new OpenCalls(services);
        builder.addStreamTracerFactory(calls);
        Server server = builder.build();
        try {
            return new GossipServer(server.start(), admission, calls);
        } catch (IOException e) {
            // gRPC lists a server in a static registry until it is shut down.
            server.shutdownNow();
            throw ListenFailure.of(address, setting, e);
        }
    }

    /**
     * A service for clients: it gets no oversized requests, can ask for the {@linkplain ClientCertificates certificate} of a call, and may
     * {@linkplain ThrownStatuses throw} the status that a client is to get.
     *
     * @param limit from {@link Admission#limit}
     */
    public static ServerServiceDefinition forClients(
            BindableService service, ServerInterceptor limit, ServerInterceptor... others) {
        ServerServiceDefinition bounded = BoundedRequests.of(service.bindService());
        ServerServiceDefinition inner =
                ServerInterceptors.intercept(bounded, new ThrownStatuses(), new ClientCertificates());
        return ServerInterceptors.intercept(ServerInterceptors.intercept(inner, others), limit);
    }

    /** A service for clients whose concurrency limit cannot be configured. */
    public static ServerServiceDefinition forClients(BindableService service) {
        return forClients(service, Admission.limit(Admission.DEFAULT_LIMIT));
    }

    public InetSocketAddress address() {
        return address;
    }

    public int port() {
        return address.getPort();
    }

    /** Whether no unary call of a client has been in flight for so long. */
    public boolean isIdleFor(Duration pause) {
        return calls.isIdleFor(pause);
    }

    /** Closes the port and asks clients to reconnect (HTTP/2's GOAWAY). Calls and streams that have begun go on. */
    public void refuseNewCalls() {
        server.shutdown();
    }

    /** Takes no calls any more; those under way have a moment to end. */
    public void stop() {
        long patience = server.isShutdown() ? DRAINED_MILLIS : TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS);
        server.shutdown();
        try {
            if (!server.awaitTermination(patience, TimeUnit.MILLISECONDS)) {
                stopNow();
                server.awaitTermination(PATIENCE_SECONDS, TimeUnit.SECONDS);
                server.shutdownNow();
            }
        } catch (InterruptedException e) {
            stopNow();
            Thread.currentThread().interrupt();
        }
    }

    /** Takes no calls any more, and ends those in flight with UNAVAILABLE. */
    public void stopNow() {
        server.shutdown();
        admission.dismissAll();
    }
}
