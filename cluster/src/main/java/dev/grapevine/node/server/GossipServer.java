package dev.grapevine.node.server;

import dev.grapevine.comm.grpc.Admission;
import dev.grapevine.comm.grpc.GrpcTransport;
import dev.grapevine.node.NodeResources;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Meters;
import io.grpc.BindableService;
import io.grpc.Server;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The one gRPC server of a node: gossip, and beside it the services for clients, if there are any. */
public final class GossipServer {
    private static final long PATIENCE_SECONDS = 2;

    private final Server server;

    private GossipServer(Server server) {
        this.server = server;
    }

    /**
     * Listens.
     *
     * @param listenAddress {@code host:port}; port 0 takes a free one
     * @param services made by {@link #forClients}
     * @throws IOException if the address cannot be bound
     */
    public static GossipServer start(
            String listenAddress,
            NodeResources resources,
            GrpcTransport transport,
            Admission admission,
            List<ServerServiceDefinition> services,
            Meters meters)
            throws IOException {
        InetSocketAddress address =
                Endpoint.parseListening(listenAddress).value().toListen();
        NettyServerBuilder builder = NettyServerBuilder.forAddress(address)
                .bossEventLoopGroup(resources.netty().group())
                .workerEventLoopGroup(resources.netty().group());
        transport.configure(builder, resources.serverThreads(), admission);
        List<ServerServiceDefinition> all =
                Stream.concat(Stream.of(transport.service()), services.stream()).toList();
        builder.addServices(all);
        new ServerMetrics(all, meters).addTo(builder);
        try {
            return new GossipServer(builder.build().start());
        } catch (IOException e) {
            throw ListenFailure.of(address, "peer.listenAddress", e);
        }
    }

    /**
     * A service for clients: it gets no oversized requests, can ask for the {@linkplain ClientCertificates certificate} of a call, and may
     * {@linkplain ThrownStatuses throw} the status that a client is to get.
     */
    public static ServerServiceDefinition forClients(BindableService service, ServerInterceptor... limits) {
        ServerServiceDefinition bounded = BoundedRequests.of(service.bindService());
        return ServerInterceptors.intercept(
                ServerInterceptors.intercept(bounded, new ThrownStatuses(), new ClientCertificates()), limits);
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) server.getListenSockets().get(0);
    }

    public int port() {
        return server.getPort();
    }

    /** Takes no calls any more; those under way have a moment to end. */
    public void stop() {
        server.shutdown();
        try {
            if (!server.awaitTermination(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                server.shutdownNow();
                server.awaitTermination(PATIENCE_SECONDS, TimeUnit.SECONDS);
            }
        } catch (InterruptedException e) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    /** Takes no calls any more, and breaks off those under way. */
    public void stopNow() {
        server.shutdownNow();
    }
}
