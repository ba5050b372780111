package dev.grapevine.comm.grpc;

import com.google.common.collect.Comparators;
import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.CommLimits;
import dev.grapevine.comm.FrameStream;
import dev.grapevine.comm.Transport;
import dev.grapevine.comm.grpc.admission.Admission;
import dev.grapevine.comm.grpc.admission.CallStream;
import dev.grapevine.comm.grpc.admission.HandshakeByteLimit;
import dev.grapevine.comm.grpc.host.DialFaults;
import dev.grapevine.comm.grpc.host.ProxyRule;
import dev.grapevine.comm.grpc.tls.CertificateFaults;
import dev.grapevine.comm.grpc.tls.ClientTrust;
import dev.grapevine.comm.grpc.tls.HandshakeFailures;
import dev.grapevine.comm.grpc.tls.TlsContexts;
import dev.grapevine.comm.grpc.tls.TlsSettings;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.comm.grpc.wire.Buffers;
import dev.grapevine.comm.grpc.wire.GossipMethods;
import dev.grapevine.comm.grpc.wire.Reasons;
import dev.grapevine.proto.Verdict;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Codec;
import io.grpc.DecompressorRegistry;
import io.grpc.Metadata;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gossip over gRPC and TLS, as Fabric's. It owns its outbound connections, not the server: {@link #configure} prepares the
 * node's one server builder, {@link #service} is to be added to it.
 */
public final class GrpcTransport implements Transport {

    /** Bytes buffered for the network below which a stream counts as ready. */
    static final int READY_THRESHOLD = 256 << 10;

    /** A Go peer's gateway pings after 10 s of silence, and has no setting for that. Half of it leaves room for a delayed ping. */
    private static final Duration ALWAYS_PERMITTED_PINGS = Duration.ofSeconds(5);

    private static final Logger LOG = LoggerFactory.getLogger(GrpcTransport.class);

    private final SettingValues config;
    private final NettyThreads threads;
    private final Scheduler scheduler;
    private final @Nullable TlsSettings tls;
    private final @Nullable ClientTrust clientTrust;
    private final PeerChannels channels;
    private final ServerStreams inbound;
    private final HandshakeFailures handshakes;
    private volatile Optional<HandshakeFailures> inboundHandshakes = Optional.empty();
    private boolean closed;

    private GrpcTransport(SettingValues config, NettyThreads threads, Scheduler scheduler, @Nullable TlsSettings tls) {
        this.config = config;
        this.threads = threads;
        this.scheduler = scheduler;
        this.tls = tls;
        this.handshakes = new HandshakeFailures(scheduler::nanoTime);
        this.clientTrust = tls == null
                ? null
                : new ClientTrust(tls.clientAuthRequired(), tls.trust().clients());
        SslContext context = tls == null ? null : contextOf(tls, tls.trust());
        this.channels = new PeerChannels(config, threads, scheduler, context);
        this.inbound = new ServerStreams(scheduler, tlsCertificateHash());
        ProxyRule.ofProcess().description().ifPresent(way -> LOG.info("A proxy is in use: {}", way));
        ProxyRule.ofProcess().fault().ifPresent(fault -> LOG.warn("The proxy cannot be used: {}", fault));
    }

    private static SslContext contextOf(TlsSettings tls, TlsTrust trust) {
        return TlsContexts.client(Optional.of(tls.client().keyManager()), trust.servers(), trust.anywhere());
    }

    /** A transport with TLS, the only one fit for a network. */
    public static GrpcTransport secured(
            SettingValues config, TlsSettings tls, NettyThreads threads, Scheduler scheduler) {
        return new GrpcTransport(config, threads, scheduler, tls);
    }

    /** A transport that anybody on the way can read, change and replay. For development. */
    public static GrpcTransport withoutTls(SettingValues config, NettyThreads threads, Scheduler scheduler) {
        LOG.warn("TLS is off: anyone on the network can read and forge this peer's gossip. Set"
                + " peer.tls.enabled=true");
        return new GrpcTransport(config, threads, scheduler, null);
    }

    /**
     * Sets what gossip needs on the node's server: TLS, keepalive, message size, flow control, no compression, and its admission.
     * Calls of gossip are taken on Netty's threads, because all they do there is to hand a frame to the loop. The caller sets address and threads.
     */
    public void configure(NettyServerBuilder builder, Executor services, Admission admission) {
        // Compression is off as in Fabric: a small compressed message could unfold to any size.
        builder.withChildOption(ChannelOption.ALLOCATOR, Buffers.ALL)
                .maxInboundMessageSize(config.get(ConnectionKeys.MAX_RECV_MSG_SIZE))
                .maxConcurrentCallsPerConnection(config.get(ConnectionKeys.MAX_CONCURRENT_STREAMS))
                .keepAliveTime(config.get(ConnectionKeys.KEEPALIVE_INTERVAL).toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(config.get(ConnectionKeys.KEEPALIVE_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS)
                .permitKeepAliveTime(shortestPingInterval(config).toMillis(), TimeUnit.MILLISECONDS)
                .permitKeepAliveWithoutCalls(true)
                .handshakeTimeout(config.get(ConnectionKeys.CONNECTION_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS)
                .decompressorRegistry(DecompressorRegistry.emptyInstance().with(Codec.Identity.NONE, false));
        inboundHandshakes = Optional.of(admission.handshakes());
        admission.limitMessages(config.get(ConnectionKeys.MAX_RECV_MSG_SIZE));
        admission.guard(builder.flowControlWindow(CallStream.FULL_WINDOW), threads.server(), services);
        if (tls != null && clientTrust != null) {
            builder.sslContext(TlsContexts.server(tls, clientTrust, admission.rareClients()));
        }
    }

    static Duration shortestPingInterval(SettingValues settings) {
        return Comparators.min(settings.get(ConnectionKeys.KEEPALIVE_MIN_INTERVAL), ALWAYS_PERMITTED_PINGS);
    }

    /** The dialled peers whose handshakes have failed over a certificate. */
    public HandshakeFailures handshakes() {
        return handshakes;
    }

    /** Reports no unknown CA of a client or a server for some time, because the trusted CAs are incomplete. Any thread may call it. */
    public void excuseUnknownCas(Duration time) {
        handshakes.excuseUnknownCas(time);
        inboundHandshakes.ifPresent(failures -> failures.excuseUnknownCas(time));
    }

    /** The {@code gossip.Gossip} service. */
    public ServerServiceDefinition service() {
        return ServerServiceDefinition.builder(GossipMethods.SERVICE)
                .addMethod(GossipMethods.STREAM, inbound)
                .addMethod(GossipMethods.PING, ServerCalls.asyncUnaryCall(GrpcTransport::pong))
                .build();
    }

    /** At once, on gRPC's own threads: a Fabric peer pings before every dial, and no answer means dead. */
    private static void pong(ByteString nothing, StreamObserver<ByteString> answer) {
        answer.onNext(ByteString.EMPTY);
        answer.onCompleted();
    }

    /**
     * Judges every connection from now on by another pool. Open ones stay: whoever must go is for the identity check to
     * say.
     */
    public void updateTrust(TlsTrust trust) {
        if (tls == null || clientTrust == null) {
            return;
        }
        clientTrust.update(trust.clients());
        channels.replaceTls(contextOf(tls, trust));
    }

    @Override
    public void start(Consumer<FrameStream> acceptor) {
        inbound.accept(acceptor);
    }

    @Override
    public void ping(String endpoint, Duration timeout, Duration pingTimeout, Consumer<Verdict<Boolean>> done) {
        reach(endpoint, timeout.plus(pingTimeout), reached -> {
            reached.accepted().ifPresent(PeerChannels.PeerChannel::release);
            done.accept(reached.map(channel -> true));
        });
    }

    @Override
    public void dial(String endpoint, Duration timeout, Duration pingTimeout, Consumer<Verdict<FrameStream>> done) {
        reach(endpoint, timeout.plus(pingTimeout), reached -> done.accept(reached.then(this::open)));
    }

    @Override
    public void forgetConnection(String endpoint) {
        channels.forget(endpoint);
    }

    private void reach(String endpoint, Duration timeout, Consumer<Verdict<PeerChannels.PeerChannel>> done) {
        Verdict<PeerChannels.PeerChannel> acquired =
                closed ? Verdict.rejected("stopped", "the transport is closed") : channels.acquire(endpoint);
        if (!acquired.isAccepted()) {
            scheduler.execute(() -> done.accept(acquired));
            return;
        }
        PeerChannels.PeerChannel channel = acquired.value();
        ClientCall<ByteString, ByteString> call = channel.channel()
                .newCall(
                        GossipMethods.PING,
                        CallOptions.DEFAULT
                                .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
                                .withMaxInboundMessageSize(CommLimits.HANDSHAKE_BYTES));
        ClientCalls.asyncUnaryCall(
                call,
                ByteString.EMPTY,
                new PingAnswer(failure -> scheduler.execute(() -> {
                    if (failure == null) {
                        handshakes.succeeded(endpoint);
                        done.accept(acquired);
                    } else {
                        channel.failed(failure);
                        CertificateFaults.of(failure.getCause()).ifPresent(fault -> handshakes.failed(endpoint, fault));
                        String reason = DialFaults.isRefused(failure) ? REFUSED : "unreachable";
                        done.accept(Verdict.rejected(reason, endpoint + ": " + Reasons.of(failure)));
                    }
                })));
    }

    private Verdict<FrameStream> open(PeerChannels.PeerChannel channel) {
        try {
            return Verdict.accepted(openStream(channel));
        } catch (RuntimeException e) {
            channel.failed(Status.fromThrowable(e));
            return Verdict.rejected("unreachable", "a stream could not be opened: " + e);
        }
    }

    private FrameStream openStream(PeerChannels.PeerChannel channel) {
        AtomicReference<ClientCall<ByteString, ByteString>> call = new AtomicReference<>();
        int limit = CommLimits.HANDSHAKE_BYTES;
        HandshakeByteLimit allowance = new HandshakeByteLimit(
                limit,
                () -> Objects.requireNonNull(call.get())
                        .cancel("more than " + limit + " bytes before the handshake", null));
        CallOptions options = CallOptions.DEFAULT
                .withOnReadyThreshold(READY_THRESHOLD)
                .withStreamTracerFactory(new ClientStreamTracer.Factory() {
                    @Override
                    public ClientStreamTracer newClientStreamTracer(
                            ClientStreamTracer.StreamInfo info, Metadata headers) {
                        return allowance;
                    }
                });
        call.set(channel.channel().newCall(GossipMethods.STREAM, options));
        ByteString ownHash = tls == null ? ByteString.EMPTY : tls.client().hash();
        ClientStream stream =
                new ClientStream(Objects.requireNonNull(call.get()), scheduler, allowance, ownHash, channel::release);
        stream.start();
        return stream;
    }

    @Override
    public void close() {
        closed = true;
        inbound.accept(null);
        channels.close();
    }

    @Override
    public ByteString tlsCertificateHash() {
        return tls == null ? ByteString.EMPTY : tls.server().hash();
    }

    /** Told on one of Netty's threads; what matters is only whether an answer came. */
    private record PingAnswer(Consumer<@Nullable Status> done) implements StreamObserver<ByteString> {
        @Override
        public void onNext(ByteString nothing) {
            // The answer is an empty message.
        }

        @Override
        public void onError(Throwable failure) {
            done.accept(Status.fromThrowable(failure));
        }

        @Override
        public void onCompleted() {
            done.accept(null);
        }
    }
}
