package dev.grapevine.comm.grpc.admission;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.base.time.Pool;
import dev.grapevine.comm.grpc.tls.CertificateFaults;
import dev.grapevine.comm.grpc.tls.HandshakeFailures;
import dev.grapevine.comm.grpc.tls.JdkTlsFallback;
import dev.grapevine.comm.grpc.wire.HeaderTableLimit;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.metrics.GrpcMetrics;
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
import java.util.function.LongSupplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the resources of a server that its callers may take. A call is charged as an incomplete request until the {@link CallGate} of its service
 * admits it or, for gossip, until the peer has proven its identity. {@link AdmissionLimits} has the bounds.
 *
 * <p>The peer charges a request for the bytes that have arrived. If it reserved the length that a client announces, a slow or silent client would
 * hold up all others. It counts HTTP/2 frames, because gRPC reports a message only once it is complete.
 *
 * <p>A request that finds no free memory waits on disk, as in nginx. Pausing its stream would not work behind HAProxy and Traefik, where all
 * streams of a connection share one buffer. If an upload must be cancelled, the peer chooses the newest, because the largest is nearest to
 * completion.
 *
 * <p>A ping or the first message of a gossip stream may have 64 KiB, plus the flow control window of 1 MiB, and a
 * client may leave 4 MiB of statuses unread. Beyond that, the connection is closed. An identity above 16 KiB in that
 * first message is refused without parsing, and handshakes are verified one at a time. Streams that are reset before
 * any response may take a tenth of a network thread for each connection, and beyond that the connection is read more
 * slowly.
 */
public final class Admission {
    /** The concurrency limit of a service for which Fabric has no key. It is that of the endorser in Fabric's sample configuration. */
    public static final int DEFAULT_LIMIT = 2500;

    /** The size of a call's headers. A proxy may add a token of 20 KB. */
    private static final int HEADER_BYTES = 32 << 10;

    private static final int SPOOL_THREADS = 2;

    static final Status STOPPING = Status.UNAVAILABLE.withDescription("the server is stopping");

    /** Marks a connection that speaks HTTP/2. */
    private static final AttributeKey<Boolean> READY = AttributeKey.valueOf(Admission.class, "ready");

    private final AdmissionLimits limits;
    private final InboundConnections connections;
    private final ConcurrentMap<Ends, InboundConnection> arrivals = new ConcurrentHashMap<>();
    private final HandshakeFailures handshakes = new HandshakeFailures(System::nanoTime);
    private volatile @Nullable Channel held;
    private BiConsumer<Integer, Optional<Throwable>> abandoned = (port, failure) -> {};
    private boolean holds;
    private Quota served = Account.SERVED_REQUESTS.quota();
    private Meters meters = Meters.NONE;
    private int messageBytes = Integer.MAX_VALUE;
    private @Nullable RequestSpool spool;

    /** Tells a connection from others by its two addresses, as gRPC does not say which channel is whose. */
    private record Ends(SocketAddress remote, SocketAddress local) {}

    /** @param refused told whom we have cut off, by address, and why; on any thread */
    public Admission(AdmissionLimits limits, BiConsumer<String, Rejection> refused) {
        this.limits = limits;
        this.connections = new InboundConnections(limits, refused);
    }

    /**
     * Lets requests wait on disk while the heap has no room for them. Call it before {@link #guard}.
     *
     * @param method a unary method that also takes requests which are too large for the heap, as {@link RequestSpool#current} describes
     * @param directory for the requests; the files that an earlier process has left there are deleted
     */
    public void spool(MethodDescriptor<?, ?> method, Path directory) throws IOException {
        spool(method, directory, Pool.SPOOL.fixed(SPOOL_THREADS), Pool.SPOOL.fixed(1), System::nanoTime);
    }

    void spool(MethodDescriptor<?, ?> method, Path directory, Executor writers, Executor readers, LongSupplier clock)
            throws IOException {
        spool = new RequestSpool(method.getFullMethodName(), directory, writers, readers, clock);
        spool.clear();
    }

    /** Sets {@code peer.maxRecvMsgSize}, which gRPC cannot enforce on a request that it never sees. */
    public void limitMessages(int bytes) {
        messageBytes = bytes;
    }

    /** Reports the waiting requests and the size of the spool. Call it before {@link #guard}. */
    public void reportTo(Meters target) {
        meters = target;
    }

    /** Sets another account for the admitted calls. Call it before {@link #guard}. */
    void chargeServedTo(Quota account) {
        served = account;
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
     * Guards a gRPC server. A service runs on the network's threads unless it has a {@link #limit}.
     *
     * @param type of the channel on which it listens
     * @param threads serve the admitted calls
     */
    public void guard(NettyServerBuilder builder, Class<? extends ServerChannel> type, Executor threads) {
        RequestQueue queue = new RequestQueue(served, limits.request(), System::nanoTime, meters);
        GrpcMetrics.GRPC_SERVER_SPOOL_BYTES
                .in(meters)
                .follow(() ->
                        Optional.ofNullable(spool).map(RequestSpool::bytes).orElse(0L));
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
                .addTransportFilter(
                        new Greeting(new RequestSizes(limits.bytes(), messageBytes, spool, served, queue, threads)))
                .directExecutor()
                .maxInboundMetadataSize(HEADER_BYTES);
    }

    /**
     * Ends all calls with UNAVAILABLE, and closes all connections. gRPC's {@code shutdownNow} would end them with CANCELLED, which applications
     * take for their own cancellation and ignore. Call it after the server's {@code shutdown}; it does not wait.
     */
    public void dismissAll() {
        arrivals.values().forEach(connection -> connection.dismiss(STOPPING));
    }

    /** The clients whose handshakes have failed over a certificate. */
    public HandshakeFailures handshakes() {
        return handshakes;
    }

    /** Hosts whose handshakes the bundled BoringSSL has failed at. */
    public JdkTlsFallback rareClients() {
        return connections.rareClients;
    }

    /** Returns the outermost interceptor of a service, which admits so many calls at once and moves them to the service's threads. */
    public static ServerInterceptor limit(int requests) {
        return limit(requests, request -> Optional.empty());
    }

    /** Also keeps a reserve above the limit, so that one group of requests cannot starve the others. */
    public static ServerInterceptor limit(int requests, Function<Object, Optional<String>> groups) {
        return new CallGate(requests, groups);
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
            InboundConnection connection = new InboundConnection(String.valueOf(channel.remoteAddress()), channel);
            channel.pipeline().addFirst(new Step(connection));
            Ends ends = new Ends(channel.remoteAddress(), channel.localAddress());
            arrivals.put(ends, connection);
            channel.closeFuture().addListener(closed -> {
                arrivals.remove(ends);
                connections.leave(connection);
            });
            connections.enter(connection);
            context.fireChannelRead(accepted);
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
            JdkTlsFallback.arrive(connection.host());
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
                connections.rareClients.set(connection.host(), isFirstTry);
                if (!isFirstTry) {
                    handshakes.failed(connection.host(), CertificateFaults.NO_CERTIFICATE);
                }
            }
        }
    }

    /** Told by gRPC that a connection speaks HTTP/2, before its first call. */
    private final class Greeting extends ServerTransportFilter {
        private final RequestSizes sizes;

        Greeting(RequestSizes sizes) {
            this.sizes = sizes;
        }

        @Override
        public Attributes transportReady(Attributes transport) {
            InboundConnection connection = arrivals.get(new Ends(
                    transport.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR), transport.get(Grpc.TRANSPORT_ATTR_LOCAL_ADDR)));
            if (connection == null) {
                return transport;
            }
            connection.channel().attr(READY).set(true);
            handshakes.succeeded(connection.host());
            RequestFrames.watch(connections, connection, sizes);
            return transport.toBuilder()
                    .set(InboundCall.OF_TRANSPORT, connection)
                    .build();
        }
    }
}
