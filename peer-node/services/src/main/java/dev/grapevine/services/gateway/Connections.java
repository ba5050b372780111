package dev.grapevine.services.gateway;

import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.comm.grpc.TlsTrust;
import dev.grapevine.proto.Endpoint;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;

/**
 * The connections that the gateway has to other nodes. A connection is kept for the next call, and closed when it has been idle for a while or
 * its node has failed. Safe from any thread.
 */
public final class Connections implements AutoCloseable {
    /** Most connections that are kept; the least recently used is closed first. */
    private static final int MOST = 500;
    /** A connection without calls is closed after so long, and made again by the next call. */
    private static final Duration IDLE = Duration.ofMinutes(5);
    /** Largest answer taken, in bytes; Fabric's. */
    private static final int MAX_MESSAGE_BYTES = 100 * 1024 * 1024;

    private final NettyThreads network;
    private final Executor executor;
    private final Tls tls;
    private final Duration dialTimeout;
    private final Map<RemoteNode, ManagedChannel> kept = new LinkedHashMap<>(16, 0.75f, true);
    private boolean closed;

    /**
     * How connections are secured.
     *
     * @param enabled {@code peer.tls.enabled}
     * @param own presents our certificate to nodes that ask for one
     */
    public record Tls(boolean enabled, Optional<KeyManager> own) {}

    /**
     * Connects to nobody yet.
     *
     * @param network Netty's threads, shared with the rest of the node and not closed here
     * @param executor where answers are handled
     */
    public Connections(NettyThreads network, Executor executor, Tls tls, Duration dialTimeout) {
        this.network = network;
        this.executor = executor;
        this.tls = tls;
        this.dialTimeout = dialTimeout;
    }

    /** Where answers are handled. */
    Executor executor() {
        return executor;
    }

    /**
     * The connection to a node, which need not stand yet.
     *
     * @throws IllegalArgumentException if the node's address or the certificates of its authorities are of no use
     */
    synchronized ManagedChannel to(RemoteNode node) {
        if (closed) {
            throw new IllegalArgumentException("this peer is stopping");
        }
        ManagedChannel channel = kept.computeIfAbsent(node, this::open);
        if (kept.size() > MOST) {
            RemoteNode eldest = kept.keySet().iterator().next();
            Objects.requireNonNull(kept.remove(eldest)).shutdown();
        }
        return channel;
    }

    /** Closes a connection that has failed, once the calls on it have ended. The next connection begins afresh, without waiting. */
    synchronized void drop(RemoteNode node, ManagedChannel failed) {
        kept.remove(node, failed);
        failed.shutdown();
    }

    private ManagedChannel open(RemoteNode node) {
        Endpoint address = Endpoint.parse(node.address())
                .accepted()
                .orElseThrow(() -> new IllegalArgumentException("'" + node.address() + "' is not host:port"));
        return ClientChannels.to(
                        address,
                        tls.enabled()
                                ? ClientChannels.tls(
                                        tls.own(),
                                        TlsTrust.ofPem(node.tlsRoots()).servers())
                                : null)
                .eventLoopGroup(network.group())
                .channelType(network.client())
                .executor(executor)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) dialTimeout.toMillis())
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .idleTimeout(IDLE.toNanos(), TimeUnit.NANOSECONDS)
                .disableRetry()
                .build();
    }

    @Override
    public void close() {
        List<ManagedChannel> all;
        synchronized (this) {
            closed = true;
            all = new ArrayList<>(kept.values());
            kept.clear();
        }
        all.forEach(ManagedChannel::shutdownNow);
    }
}
