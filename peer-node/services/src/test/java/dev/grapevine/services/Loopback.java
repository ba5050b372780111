package dev.grapevine.services;

import dev.grapevine.node.server.BoundedRequests;
import io.grpc.BindableService;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.function.Consumer;

/** A gRPC service as a node has it, on a free port of this machine, and a channel to it. */
public final class Loopback implements AutoCloseable {
    private final Server server;
    private final ManagedChannel channel;

    public Loopback(BindableService service) throws IOException {
        this(service, builder -> {});
    }

    public Loopback(BindableService service, Consumer<NettyServerBuilder> configure, ServerInterceptor... interceptors)
            throws IOException {
        InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        NettyServerBuilder builder =
                NettyServerBuilder.forAddress(new InetSocketAddress(loopback, 0), InsecureServerCredentials.create());
        configure.accept(builder);
        server = builder.addService(
                        ServerInterceptors.intercept(BoundedRequests.of(service.bindService()), interceptors))
                .build()
                .start();
        channel = NettyChannelBuilder.forAddress(
                        new InetSocketAddress(loopback, server.getPort()), InsecureChannelCredentials.create())
                .build();
    }

    /** Where others can dial the service. */
    public String address() {
        return "127.0.0.1:" + server.getPort();
    }

    public ManagedChannel channel() {
        return channel;
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
    }
}
