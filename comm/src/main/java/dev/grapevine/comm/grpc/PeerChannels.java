package dev.grapevine.comm.grpc;

import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.grpc.admission.ArrivingMessages.Sender;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Verdict;
import io.grpc.Codec;
import io.grpc.ConnectivityState;
import io.grpc.DecompressorRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The connections we have opened, one per endpoint: ping, probe and stream share it, and a while after the last user has
 * left it is closed. On the loop.
 */
final class PeerChannels {
    private static final Duration LINGER = Duration.ofSeconds(10);
    private static final long LAST_WORD_MILLIS = 2000;

    private final SettingValues config;
    private final NettyThreads threads;
    private final Scheduler scheduler;
    private final Map<String, PeerChannel> byEndpoint = new LinkedHashMap<>();
    private @Nullable SslContext tls;

    /** @param tls null for none */
    PeerChannels(SettingValues config, NettyThreads threads, Scheduler scheduler, @Nullable SslContext tls) {
        this.config = config;
        this.threads = threads;
        this.scheduler = scheduler;
        this.tls = tls;
    }

    /** One connection and how many use it. */
    final class PeerChannel {
        private final String endpoint;
        private final ManagedChannel channel;
        private int users;
        private boolean failed;

        private PeerChannel(String endpoint, ManagedChannel channel) {
            this.endpoint = endpoint;
            this.channel = channel;
        }

        ManagedChannel channel() {
            return channel;
        }

        /** One user less. */
        void release() {
            users--;
            if (users > 0) {
                return;
            }
            if (failed) {
                channel.shutdownNow();
            } else if (byEndpoint.get(endpoint) != this) {
                channel.shutdown();
            } else {
                new Alarm(scheduler).set(LINGER, this::closeIfUnused);
            }
        }

        /**
         * One user less, who has not got through. The next dial begins anew instead of waiting for gRPC's own back-off, unless
         * only time was short and a handshake is still under way: two peers that are overloaded would begin handshakes for ever and finish none.
         */
        void failed(Status why) {
            if (why.getCode() != Status.Code.DEADLINE_EXCEEDED
                    || channel.getState(false) != ConnectivityState.CONNECTING) {
                failed = true;
                byEndpoint.remove(endpoint, this);
            }
            release();
        }

        private void end() {
            if (channel.getState(false) == ConnectivityState.READY) {
                channel.shutdown();
                Future<?> unused =
                        threads.group().schedule(channel::shutdownNow, LAST_WORD_MILLIS, TimeUnit.MILLISECONDS);
            } else {
                channel.shutdownNow();
            }
        }

        private void closeIfUnused() {
            if (users == 0) {
                byEndpoint.remove(endpoint, this);
                channel.shutdownNow();
            }
        }
    }

    /** A connection to an endpoint, for one more user. */
    Verdict<PeerChannel> acquire(String endpoint) {
        PeerChannel open = byEndpoint.get(endpoint);
        if (open == null) {
            Verdict<Endpoint> target = Endpoint.parse(endpoint);
            if (!target.isAccepted()) {
                return Verdict.rejected(target.rejection());
            }
            open = new PeerChannel(endpoint, connect(target.value()));
            byEndpoint.put(endpoint, open);
        }
        open.users++;
        return Verdict.accepted(open);
    }

    /** Hands out the connection to an endpoint no longer. It ends with its last user. */
    void forget(String endpoint) {
        PeerChannel open = byEndpoint.remove(endpoint);
        if (open != null && open.users == 0) {
            open.end();
        }
    }

    private ManagedChannel connect(Endpoint endpoint) {
        return threads.open(new ConnectionPolicy(
                        config.get(ConnectionKeys.DIAL_TIMEOUT),
                        config.get(ConnectionKeys.KEEPALIVE_CLIENT_INTERVAL),
                        config.get(ConnectionKeys.KEEPALIVE_CLIENT_TIMEOUT))
                .channelTo(endpoint, tls, threads, Sender.PEER)
                .directExecutor()
                .disableServiceConfigLookUp()
                .decompressorRegistry(DecompressorRegistry.emptyInstance().with(Codec.Identity.NONE, false))
                .maxInboundMessageSize(config.get(ConnectionKeys.MAX_RECV_MSG_SIZE))
                .keepAliveWithoutCalls(true));
    }

    /** Opens new connections with another context; those that are open end with their last user. */
    void replaceTls(SslContext context) {
        tls = context;
        Map<String, PeerChannel> before = new LinkedHashMap<>(byEndpoint);
        byEndpoint.clear();
        before.values().stream().filter(open -> open.users == 0).forEach(unused -> unused.channel.shutdownNow());
    }

    /** Takes no more calls. Those under way, which have said their last word, get a moment for it to leave. */
    void close() {
        byEndpoint.values().forEach(PeerChannel::end);
        byEndpoint.clear();
    }
}
