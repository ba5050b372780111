package dev.grapevine.peer.orderer;

import dev.grapevine.comm.grpc.ConnectionPolicy;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MemoryBudget;
import dev.grapevine.proto.large.LargeArrays;
import dev.grapevine.proto.time.Alarm;
import dev.grapevine.proto.time.Scheduler;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import dev.grapevine.state.deliver.DeliverConfig;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;

/** Opens Deliver streams over gRPC. Each has a connection of its own, as a stream lives for hours and ends with its connection. On the loop only. */
public final class GrpcOrdererStreams implements OrdererStream.Source {
    /** Largest message taken, in bytes; Fabric's. */
    private static final int MAX_MESSAGE_BYTES = 100 * 1024 * 1024;

    /** The bytes that an ordering node may send ahead of our reading: a few blocks of usual size, less where many streams are open. */
    private static final int MAX_WINDOW = 4 << 20;

    private static final int MIN_WINDOW = 128 << 10;

    /** The part of the memory for messages being read that the windows of all streams divide among them. */
    private static final int SHARE_OF_MEMORY = 8;

    private final MethodDescriptor<Envelope, ?> method;
    private final Scheduler loop;
    private final NettyThreads network;
    private final OrdererTls tls;
    private final DeliverConfig config;
    private final MemoryBudget memory;
    private final List<ManagedChannel> open = new ArrayList<>();

    /**
     * @param loop where listeners are told
     * @param network Netty's threads, shared with the rest of the node and not closed here
     */
    public GrpcOrdererStreams(
            Scheduler loop, NettyThreads network, OrdererTls tls, DeliverConfig config, MemoryBudget memory) {
        this(AtomicBroadcastGrpc.getDeliverMethod(), loop, network, tls, config, memory);
    }

    private GrpcOrdererStreams(
            MethodDescriptor<Envelope, ?> method,
            Scheduler loop,
            NettyThreads network,
            OrdererTls tls,
            DeliverConfig config,
            MemoryBudget memory) {
        this.method = method;
        this.loop = loop;
        this.network = network;
        this.tls = tls;
        this.config = config;
        this.memory = memory;
    }

    /** Returns a source of streams from peers, whose responses encode a block and a status as an orderer's do. */
    public GrpcOrdererStreams ofPeers(OrdererTls peerTls) {
        return new GrpcOrdererStreams(DeliverGrpc.getDeliverMethod(), loop, network, peerTls, config, memory);
    }

    @Override
    public OrdererStream open(OrdererEndpoint endpoint, Envelope seek, OrdererStream.Listener listener) {
        return open(endpoint, seek, listener, new OrdererStream.DialListener() {});
    }

    @Override
    public OrdererStream open(
            OrdererEndpoint endpoint, Envelope seek, OrdererStream.Listener listener, OrdererStream.DialListener dial) {
        try {
            ManagedChannel channel = channel(endpoint);
            open.add(channel);
            GrpcOrdererStream stream =
                    new GrpcOrdererStream(channel, method, endpoint, loop, config.connTimeout(), listener, dial);
            stream.start(seek);
            return stream;
        } catch (GeneralSecurityException | RuntimeException e) {
            return failed(endpoint + ": " + e.getMessage(), listener);
        }
    }

    private OrdererStream failed(String why, OrdererStream.Listener listener) {
        Alarm told = new Alarm(loop);
        told.set(Duration.ZERO, () -> listener.onClosed(why));
        return new OrdererStream() {
            @Override
            public void request() {
                // It has failed already; the listener hears so in a moment.
            }

            @Override
            public void cancel() {
                told.cancel();
            }
        };
    }

    private int window() {
        open.removeIf(ManagedChannel::isShutdown);
        long share = memory.ofEachKind() / SHARE_OF_MEMORY / (open.size() + 1);
        return (int) Math.max(MIN_WINDOW, Math.min(MAX_WINDOW, share));
    }

    private ManagedChannel channel(OrdererEndpoint endpoint) throws GeneralSecurityException {
        Endpoint address = Endpoint.parse(endpoint.address())
                .accepted()
                .orElseThrow(() -> new IllegalArgumentException("not host:port"));
        return new ConnectionPolicy(config.connTimeout(), config.keepaliveInterval(), config.keepaliveTimeout())
                .channelTo(address, tls.enabled() ? tls.contextFor(endpoint) : null, network)
                .directExecutor()
                .maxInboundMessageSize((int)
                        Math.min(MAX_MESSAGE_BYTES, LargeArrays.ofProcess().limit()))
                .flowControlWindow(window())
                .build();
    }
}
