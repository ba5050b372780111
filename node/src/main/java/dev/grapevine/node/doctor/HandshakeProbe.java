package dev.grapevine.node.doctor;

import com.google.common.base.Throwables;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.comm.grpc.host.DialFaults;
import dev.grapevine.comm.grpc.host.ProxyFaults;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.wire.Reasons;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.extension.DialBack;
import dev.grapevine.proto.extension.Extension;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.UnknownHostException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.gossip.ConnEstablish;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipGrpc;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.jspecify.annotations.Nullable;

/**
 * Calls peers as a peer's probe does, and records each step. Unlike a peer it goes on with a server that it cannot trust: its introduction
 * holds only public data.
 */
public final class HandshakeProbe {
    private static final Duration CONNECT = Duration.ofSeconds(3);
    /** Longer than a peer takes to try two addresses. */
    private static final Duration ANSWER = Duration.ofSeconds(20);

    private final SigningIdentity identity;
    private final Optional<TlsCredentials> tls;
    private final List<String> advertised;
    private final NettyThreads threads;
    private final Clock clock;

    /**
     * @param tls what we show; empty without TLS
     * @param advertised addresses at which others are asked to dial us
     */
    public HandshakeProbe(
            SigningIdentity identity,
            Optional<TlsCredentials> tls,
            List<String> advertised,
            NettyThreads threads,
            Clock clock) {
        this.identity = identity;
        this.tls = tls;
        this.advertised = advertised;
        this.threads = threads;
        this.clock = clock;
    }

    /** Calls an address, and waits for the end. The first TLS handshake of a process may be too slow for the other side, so there are two. */
    public Contact call(String address) {

        Contact first = exchange(address, ANSWER);
        return first.identity().isPresent() ? first : exchange(address, ANSWER);
    }

    /** Calls an address once. */
    Contact exchange(String address, Duration timeout) {
        ShownCertificates shown = new ShownCertificates();
        ManagedChannel channel = threads.open(ClientChannels.to(
                        Endpoint.parse(address).value(),
                        tls.map(own -> context(own, shown)).orElse(null))
                .channelType(threads.client())
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) CONNECT.toMillis()));
        try {
            Exchange exchange = new Exchange();
            StreamObserver<Envelope> toPeer = GossipGrpc.newStub(channel)
                    .withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS)
                    .gossipStream(exchange);
            toPeer.onNext(introduction().envelope());
            Status end = exchange.end.join();
            Optional<String> obstacle = obstacle(address, end);
            if (obstacle.isPresent()) {
                return Contact.unreachable(address, obstacle.get(), clock.instant());
            }
            return new Contact(
                    address,
                    Optional.empty(),
                    shown.certificates(),
                    exchange.isProxied(shown.certificates()),
                    Optional.ofNullable(exchange.identity),
                    end.isOk() ? Optional.empty() : Optional.of(Reasons.of(end)),
                    Optional.ofNullable(exchange.dialBack),
                    clock.instant());
        } finally {
            channel.shutdownNow();
        }
    }

    /** The obstacle to a connection; told apart here, since it has other causes than what goes wrong afterwards. */
    private static Optional<String> obstacle(String address, Status end) {
        if (ProxyFaults.isAtProxy(end)) {
            return Optional.ofNullable(end.getDescription());
        }
        if (end.getCause() instanceof UnknownHostException) {
            return Optional.of(
                    Contact.UNKNOWN_HOST + Endpoint.parse(address).value().host());
        }
        if (DialFaults.isRefused(end)) {
            return Optional.of("Connection refused");
        }
        return Optional.ofNullable(end.getCause())
                .filter(DialFaults::isUnreachable)
                .map(Throwables::getRootCause)
                .map(cause -> Objects.requireNonNullElse(cause.getMessage(), "No route to host"));
    }

    private static SslContext context(TlsCredentials own, ShownCertificates shown) {
        try {
            return GrpcSslContexts.configure(
                            SslContextBuilder.forClient()
                                    .keyManager(own.keyManager())
                                    .trustManager(shown),
                            SslProvider.JDK)
                    .build();
        } catch (IOException e) {
            throw new IllegalStateException("the node's own certificate makes no TLS client", e);
        }
    }

    private SignedGossipMessage introduction() {
        ConnEstablish.Builder introduction = ConnEstablish.newBuilder()
                .setPkiId(identity.pkiId().bytes())
                .setIdentity(identity.serialized())
                .setProbe(true);
        tls.ifPresent(own -> introduction.setTlsCertHash(own.hash()));
        return SignedGossipMessage.signed(
                GossipMessage.newBuilder()
                        .setTag(GossipMessage.Tag.EMPTY)
                        .setConn(Capability.mark(introduction, advertised))
                        .build(),
                identity);
    }

    /** The other side's answer. */
    private static final class Exchange implements StreamObserver<Envelope> {
        private final CompletableFuture<Status> end = new CompletableFuture<>();
        private volatile @Nullable SerializedIdentity identity;
        private volatile @Nullable DialBack dialBack;
        private volatile ByteString tlsHash = ByteString.EMPTY;

        boolean isProxied(List<X509Certificate> shown) {
            return identity != null
                    && !shown.isEmpty()
                    && !TlsCredentials.hash(shown.get(0)).equals(tlsHash);
        }

        @Override
        public void onNext(Envelope envelope) {
            try {
                SignedGossipMessage message = SignedGossipMessage.of(envelope);
                if (message.message().hasConn()) {
                    tlsHash = message.message().getConn().getTlsCertHash();
                    identity = SerializedIdentity.parseFrom(
                            message.message().getConn().getIdentity());
                }
                message.extension().filter(Extension::hasDialBack).ifPresent(answer -> dialBack = answer.getDialBack());
            } catch (MalformedMessageException | InvalidProtocolBufferException e) {
                end.complete(
                        Status.UNKNOWN.withDescription("it does not speak the gossip protocol: " + e.getMessage()));
            }
        }

        @Override
        public void onError(Throwable failure) {
            end.complete(Status.fromThrowable(failure));
        }

        @Override
        public void onCompleted() {
            end.complete(Status.OK);
        }
    }
}
