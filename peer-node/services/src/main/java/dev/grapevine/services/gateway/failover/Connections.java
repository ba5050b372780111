package dev.grapevine.services.gateway.failover;

import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.ConnectionPolicy;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.comm.grpc.admission.ArrivingMessages.Sender;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.proto.Endpoint;
import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.net.ssl.KeyManager;

/**
 * The connections that the gateway has to other nodes. A connection is kept for the next call, and closed when it has been idle for a day or
 * its node has failed. Safe from any thread.
 */
public final class Connections implements AutoCloseable {
    /** Most connections that are kept; the least recently used is closed first. */
    private static final int MOST = 500;
    /** A connection outlasts a quiet night, so that the next call needs no handshake. This limit ends those to nodes that are no longer used. */
    private static final Duration IDLE = Duration.ofDays(1);

    private final Function<RemoteNode, ManagedChannel> dial;
    private final Executor executor;
    private final GatewayClock clock;
    private final RecentFailures failures;
    private final ResponseTimes times;
    private final Map<RemoteNode, NodeConnection> kept = new LinkedHashMap<>(16, 0.75f, true);
    private volatile boolean closed;
    private volatile Consumer<String> unconnected = address -> {};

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
     * @param maxResponseBytes {@code peer.maxRecvMsgSize}, since an evaluation may return a block
     */
    public Connections(
            NettyThreads network, Executor executor, Tls tls, ConnectionPolicy policy, int maxResponseBytes) {
        this(node -> dial(node, network, executor, tls, policy, maxResponseBytes), executor, GatewayClock.SYSTEM);
    }

    Connections(Function<RemoteNode, ManagedChannel> dial, Executor executor, GatewayClock clock) {
        this.dial = dial;
        this.executor = executor;
        this.clock = clock;
        this.failures = new RecentFailures(clock);
        this.times = new ResponseTimes(clock::nanoTime, clock::random);
    }

    public GatewayClock clock() {
        return clock;
    }

    /** Where answers are handled. */
    public Executor executor() {
        return executor;
    }

    public RecentFailures failures() {
        return failures;
    }

    /** Sets the listener for the addresses to which a call could not connect. It runs on any thread, and must not block. */
    public void onUnconnected(Consumer<String> listener) {
        unconnected = listener;
    }

    /** Notes that a node has not responded. */
    public void failed(RemoteNode node, String why) {
        failures.note(node, why);
        if (!to(node).isConnected()) {
            unconnected.accept(node.address());
        }
    }

    public ResponseTimes times() {
        return times;
    }

    /** Returns the connection to a node. Its use throws an {@link IllegalArgumentException} if the node's address or TLS CAs are invalid. */
    public NodeConnection to(RemoteNode node) {
        NodeConnection connection;
        NodeConnection evicted;
        synchronized (this) {
            connection = kept.computeIfAbsent(
                    node, first -> new NodeConnection(() -> open(node), executor, clock, why -> failed(node, why)));
            evicted = kept.size() > MOST ? kept.remove(kept.keySet().iterator().next()) : null;
        }
        if (evicted != null) {
            evicted.release();
        }
        return connection;
    }

    public synchronized List<NodeConnection> at(String address) {
        return kept.entrySet().stream()
                .filter(entry -> entry.getKey().address().equals(address))
                .map(Map.Entry::getValue)
                .toList();
    }

    private ManagedChannel open(RemoteNode node) {
        if (closed) {
            throw new IllegalArgumentException("this peer is stopping");
        }
        return dial.apply(node);
    }

    static ManagedChannel dial(
            RemoteNode node,
            NettyThreads network,
            Executor executor,
            Tls tls,
            ConnectionPolicy policy,
            int maxResponseBytes) {
        Endpoint address = Endpoint.parse(node.address())
                .accepted()
                .orElseThrow(() -> new IllegalArgumentException("'" + node.address() + "' is not host:port"));
        return network.open(policy.channelTo(
                        address,
                        tls.enabled()
                                ? ClientChannels.tls(
                                        tls.own(),
                                        TlsTrust.ofPem(node.tlsRoots()).servers())
                                : null,
                        network,
                        Sender.ENDORSER)
                // A closed socket must not deliver an abandoned transaction when its route returns.
                .withOption(ChannelOption.SO_LINGER, 0)
                // The pings keep a NAT's mapping, and find a dead connection before a call does.
                .keepAliveWithoutCalls(true)
                .executor(executor)
                .maxInboundMessageSize(maxResponseBytes)
                .idleTimeout(IDLE.toNanos(), TimeUnit.NANOSECONDS));
    }

    @Override
    public void close() {
        List<NodeConnection> all;
        synchronized (this) {
            closed = true;
            all = new ArrayList<>(kept.values());
            kept.clear();
        }
        all.forEach(NodeConnection::close);
    }
}
