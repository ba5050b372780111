package dev.grapevine.comm.grpc;

import dev.grapevine.comm.grpc.request.RequestQueue;
import dev.grapevine.comm.grpc.request.RequestSizes;
import dev.grapevine.comm.grpc.request.RequestSpool;
import dev.grapevine.comm.grpc.tls.CertificateFaults;
import dev.grapevine.comm.grpc.tls.HandshakeFailures;
import dev.grapevine.proto.PrivateFiles;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.memory.Account;
import dev.grapevine.proto.memory.Quota;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.MethodDescriptor;
import io.grpc.ServerInterceptor;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFactory;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ServerChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.util.AttributeKey;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the resources of a server that unauthenticated callers may take, whichever service they call. A call is charged for its bytes
 * until it is served: until its request is complete or, for gossip, until the peer has proven its identity. {@link AdmissionLimits} has
 * the bounds, and {@link InboundConnections} decides which connection is cut off at a bound.
 */
public final class Admission {
    private static final Status STOPPING = Status.UNAVAILABLE.withDescription("the server is stopping");

    /** Marks a connection that speaks HTTP/2. */
    private static final AttributeKey<Boolean> READY = AttributeKey.valueOf(Admission.class, "ready");

    private final AdmissionLimits limits;
    private final InboundConnections connections;
    private final ConcurrentMap<Ends, Arrival> arrivals = new ConcurrentHashMap<>();
    private final HandshakeFailures handshakes = new HandshakeFailures(System::nanoTime);
    private volatile @Nullable Channel held;
    private BiConsumer<Integer, Optional<Throwable>> abandoned = (port, failure) -> {};
    private boolean holds;
    private Quota served = Account.SERVED_REQUESTS.quota();
    private RequestSizes sizes;

    /** Tells a connection from others by its two addresses, as gRPC does not say which channel is whose. */
    private record Ends(SocketAddress remote, SocketAddress local) {}

    private record Arrival(Channel channel, InboundConnection connection) {}

    /** @param refused told whom we have cut off, by address, and why; on any thread */
    public Admission(AdmissionLimits limits, BiConsumer<String, Rejection> refused) {
        this.limits = limits;
        this.connections = new InboundConnections(limits, refused);
        this.sizes = new RequestSizes(limits.bytes(), Integer.MAX_VALUE, null, null);
    }

    /**
     * Lets one unary method take requests that are too large for the heap. Call it before {@link #guard}.
     *
     * @param directory for the requests that are arriving; what an earlier process has left there is deleted
     * @param threads may wait for the disk
     * @see RequestSpool#current
     */
    public void spool(MethodDescriptor<?, ?> method, Path directory, Executor threads) throws IOException {
        PrivateFiles.deleteTree(directory);
        sizes = new RequestSizes(
                sizes.memory(),
                sizes.message(),
                new RequestSpool(
                        method.getFullMethodName(),
                        directory,
                        threads,
                        (call, headers) -> Optional.ofNullable(InboundCall.of(call, headers))),
                sizes.queue());
    }

    /** Sets {@code peer.maxRecvMsgSize}, which gRPC cannot enforce on a request that it never sees. */
    void limitMessages(int bytes) {
        sizes = new RequestSizes(sizes.memory(), bytes, sizes.spool(), sizes.queue());
    }

    /** Gives each call a small window at first, so that large requests can wait for memory. Call it before {@link #guard}. */
    void queueRequests(NettyServerBuilder builder) {
        builder.flowControlWindow(RequestQueue.FIRST_WINDOW);
        sizes = new RequestSizes(
                sizes.memory(), sizes.message(), sizes.spool(), new RequestQueue(sizes.memory(), served));
    }

    /** Sets the bytes that the requests being served may take together. Call it before {@link #guard}. */
    void limitServed(long bytes) {
        served = Quota.separate(Account.SERVED_REQUESTS, bytes);
    }

    /**
     * Reports each TLS connection that sends bytes and ends before it speaks HTTP/2. Call it before {@link #guard}.
     *
     * @param observer gets the server's port and any failure of the handshake, on a network thread
     */
    public void onFailedHandshake(BiConsumer<Integer, Optional<Throwable>> observer) {
        abandoned = observer;
    }

    /** Has the next guarded server bind its port without accepting connections; callers wait until {@link #open}. */
    public void hold() {
        holds = true;
    }

    /** Accepts the waiting connections and all later ones. */
    public void open() {
        Channel waiting = held;
        if (waiting != null) {
            waiting.config().setAutoRead(true);
        }
    }

    /**
     * Guards a gRPC server.
     *
     * @param type of the channel on which it listens
     */
    public void guard(NettyServerBuilder builder, Class<? extends ServerChannel> type) {
        ChannelFactory<? extends ServerChannel> channels = HeaderTableLimit.channels(type);
        builder.channelFactory(() -> {
                    ServerChannel server = channels.newChannel();
                    server.pipeline().addLast(acceptHandler());
                    if (holds) {
                        server.config().setAutoRead(false);
                        held = server;
                    }
                    return server;
                })
                .addTransportFilter(new Greeting())
                .intercept(new ServiceLimit(Integer.MAX_VALUE, served))
                .intercept(InboundCall.reservations())
                .maxConnectionIdle(limits.idle().toNanos(), TimeUnit.NANOSECONDS);
        RequestSpool spool = sizes.spool();
        if (spool != null) {
            builder.intercept(spool);
        }
    }

    /**
     * Ends all calls with UNAVAILABLE, and closes all connections. gRPC's {@code shutdownNow} would end them with CANCELLED, which applications
     * take for their own cancellation and ignore. Call it after the server's {@code shutdown}; it does not wait.
     */
    public void dismissAll() {
        for (Arrival arrival : arrivals.values()) {
            arrival.connection().requests.values().forEach(call -> call.reset(STOPPING));
            if (arrival.channel().isRegistered()) {
                arrival.channel().eventLoop().execute(arrival.connection()::cut);
            }
        }
    }

    /** The clients whose handshakes have failed over a certificate. */
    public HandshakeFailures handshakes() {
        return handshakes;
    }

    /** Hosts whose handshakes the bundled BoringSSL has failed at. */
    JdkTlsFallback rareClients() {
        return connections.rareClients();
    }

    /** Bounds the requests of a service that are served at once; those that are not complete yet do not count. */
    public static ServerInterceptor limit(int requests) {
        return limit(requests, request -> Optional.empty());
    }

    /** Also keeps a reserve above the limit, so that one group of requests cannot starve the others. */
    public static ServerInterceptor limit(int requests, Function<Object, Optional<String>> groups) {
        return new ServiceLimit(requests, groups);
    }

    /** A handler that sees every connection that a listening channel accepts, before any other handler does. */
    public ChannelHandler acceptHandler() {
        return new AcceptHandler();
    }

    @SuppressWarnings("FutureReturnValueIgnored") // of a connection's end nothing can go wrong that matters here
    private final class AcceptHandler extends ChannelInboundHandlerAdapter {
        private @Nullable Future<?> rounds;

        @Override
        public void channelActive(ChannelHandlerContext context) {
            long patience = limits.request().toNanos();
            rounds = context.executor()
                    .scheduleWithFixedDelay(
                            () -> connections.endOverdue(patience), patience, patience, TimeUnit.NANOSECONDS);
            context.fireChannelActive();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (rounds != null) {
                rounds.cancel(false);
            }
            context.fireChannelInactive();
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object accepted) {
            Channel channel = (Channel) accepted;
            InboundConnection connection =
                    new InboundConnection(String.valueOf(channel.remoteAddress()), () -> cut(channel));
            channel.pipeline().addFirst(new Step(connection));
            Ends ends = new Ends(channel.remoteAddress(), channel.localAddress());
            arrivals.put(ends, new Arrival(channel, connection));
            channel.closeFuture().addListener(closed -> {
                arrivals.remove(ends);
                connections.leave(connection);
            });
            connections.enter(connection);
            context.fireChannelRead(accepted);
        }

        /** At once, without what waits to be sent. */
        private void cut(Channel channel) {
            ChannelHandlerContext first = channel.pipeline().firstContext();
            if (first == null) {
                channel.close();
            } else {
                first.close();
            }
        }
    }

    /** Stands before all other handlers of a connection. */
    private final class Step extends ChannelInboundHandlerAdapter {
        private final InboundConnection connection;
        private boolean heard;

        Step(InboundConnection connection) {
            this.connection = connection;
        }

        @Override
        public void handlerAdded(ChannelHandlerContext context) {
            connection.arrive();
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            heard = true;
            connection.hear();
            context.fireChannelRead(bytes);
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            SslHandler tls = context.pipeline().get(SslHandler.class);
            if (tls != null) {
                noteHandshake(tls.handshakeFuture().cause(), tls.engine());
                if (heard
                        && !context.channel().hasAttr(READY)
                        && context.channel().localAddress() instanceof InetSocketAddress local) {
                    abandoned.accept(
                            local.getPort(),
                            Optional.ofNullable(tls.handshakeFuture().cause()));
                }
            }
            context.fireChannelInactive();
        }

        private void noteHandshake(@Nullable Throwable failure, SSLEngine engine) {
            CertificateFaults.of(failure).ifPresent(reason -> handshakes.failed(connection.host(), reason));
            if (JdkTlsFallback.lacksCertificate(failure)) {
                // A client with a rare key fails once in this way, and then succeeds with Java's TLS.
                boolean isFirstTry = engine instanceof ReferenceCountedOpenSslEngine;
                connections.rareClients().set(connection.host(), isFirstTry);
                if (!isFirstTry) {
                    handshakes.failed(connection.host(), CertificateFaults.NO_CERTIFICATE);
                }
            }
        }
    }

    /** Told by gRPC that a connection speaks HTTP/2, before its first call. */
    private final class Greeting extends ServerTransportFilter {
        @Override
        public Attributes transportReady(Attributes transport) {
            Arrival arrival = arrivals.get(new Ends(
                    transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR), transport.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)));
            if (arrival == null) {
                return transport;
            }
            SslHandler tls = arrival.channel().pipeline().get(SslHandler.class);
            if (tls != null && tls.engine().getNeedClientAuth()) {
                arrival.connection().authenticate();
            }
            arrival.channel().attr(READY).set(true);
            handshakes.succeeded(arrival.connection().host());
            RequestFrames.watch(
                    connections,
                    arrival.connection(),
                    limits.introduction(),
                    sizes,
                    arrival.channel().pipeline().context(Http2ConnectionHandler.class));
            return transport.toBuilder()
                    .set(InboundCall.OF_TRANSPORT, arrival.connection())
                    .build();
        }
    }
}
