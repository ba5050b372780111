package dev.grapevine.node;

import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.comm.grpc.host.ProxyRule;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsProvider;
import dev.grapevine.proto.Endpoint;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.hyperledger.fabric.protos.gossip.Empty;
import org.hyperledger.fabric.protos.gossip.GossipGrpc;
import org.jspecify.annotations.Nullable;

/**
 * Calls a node's own server as others do, over a new connection. Any answer will do, also that our certificate is not trusted:
 * that is nothing a restart would mend.
 */
final class ServerProbe {
    private final Endpoint address;
    private final NettyThreads threads;
    private final @Nullable SslContext tls;
    private final Duration patience;
    private CompletableFuture<Boolean> last = CompletableFuture.completedFuture(true);

    /**
     * @param own what the node presents when it dials; empty without TLS
     * @param patience with one call
     */
    ServerProbe(InetSocketAddress listening, NettyThreads threads, Optional<TlsCredentials> own, Duration patience) {
        InetAddress host =
                listening.getAddress().isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : listening.getAddress();
        this.address = new Endpoint(host.getHostAddress(), listening.getPort());
        ProxyRule.ofProcess().exemptOwnServer(address);
        this.threads = threads;
        this.patience = patience;
        this.tls = own.map(ServerProbe::context).orElse(null);
    }

    private static SslContext context(TlsCredentials own) {
        try {
            return TlsProvider.configure(SslContextBuilder.forClient())
                    .keyManager(own.keyManager())
                    // Nothing is told to whoever answers.
                    .trustManager(InsecureTrustManagerFactory.INSTANCE)
                    .build();
        } catch (SSLException e) {
            throw new IllegalStateException("the server's own certificate makes no TLS client", e);
        }
    }

    /** Whether the server answers. A caller that asks while a probe is under way gets that probe's answer. */
    synchronized CompletableFuture<Boolean> answers() {
        if (last.isDone()) {
            last = call();
        }
        return last.copy();
    }

    private CompletableFuture<Boolean> call() {
        ManagedChannel channel = threads.open(
                ClientChannels.to(address, tls).channelType(threads.client()).directExecutor());
        CompletableFuture<Boolean> answered = new CompletableFuture<>();
        GossipGrpc.newStub(channel).ping(Empty.getDefaultInstance(), new StreamObserver<>() {
            @Override
            public void onNext(Empty answer) {
                answered.complete(true);
            }

            @Override
            public void onError(Throwable failure) {
                answered.complete(isAnswer(Status.fromThrowable(failure)));
            }

            @Override
            public void onCompleted() {
                answered.complete(true);
            }
        });
        return answered.completeOnTimeout(false, patience.toMillis(), TimeUnit.MILLISECONDS)
                .whenComplete((result, failure) -> channel.shutdownNow());
    }

    /** A TLS alert comes from a server that lives; every other way of being unavailable is silence. */
    private static boolean isAnswer(Status status) {
        boolean alerted = false;
        for (Throwable cause = status.getCause(); cause != null; cause = cause.getCause()) {
            alerted |= cause instanceof SSLException
                    && String.valueOf(cause.getMessage())
                            .toLowerCase(Locale.ROOT)
                            .contains("alert");
        }
        return alerted || status.getCode() != Status.Code.UNAVAILABLE;
    }
}
