package dev.grapevine.gossipservice.orderer;

import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.grpc.ConnectionPolicy;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.comm.grpc.admission.ArrivingMessages.Sender;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import dev.grapevine.state.deliver.DeliverConfig;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;

/** Opens Deliver streams over gRPC. Each has a connection of its own, as a stream lives for hours and ends with its connection. On the loop only. */
public final class GrpcOrdererStreams implements OrdererStream.Source {
    /** The bytes that an idle stream's orderer may send ahead of our reading. Each channel has such a stream, so they are few. */
    private static final int BASE_WINDOW = 128 << 10;

    private final MethodDescriptor<Envelope, ?> method;
    private final Scheduler loop;
    private final NettyThreads network;
    private final OrdererTls tls;
    private final DeliverConfig config;

    /**
     * @param loop where listeners are told
     * @param network Netty's threads, shared with the rest of the node and not closed here
     */
    public GrpcOrdererStreams(Scheduler loop, NettyThreads network, OrdererTls tls, DeliverConfig config) {
        this(AtomicBroadcastGrpc.getDeliverMethod(), loop, network, tls, config);
    }

    private GrpcOrdererStreams(
            MethodDescriptor<Envelope, ?> method,
            Scheduler loop,
            NettyThreads network,
            OrdererTls tls,
            DeliverConfig config) {
        this.method = method;
        this.loop = loop;
        this.network = network;
        this.tls = tls;
        this.config = config;
    }

    /** Returns a source of streams from peers, whose responses encode a block and a status as an orderer's do. */
    public GrpcOrdererStreams ofPeers(OrdererTls peerTls) {
        return new GrpcOrdererStreams(DeliverGrpc.getDeliverMethod(), loop, network, peerTls, config);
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
            GrpcOrdererStream stream = new GrpcOrdererStream(
                    channel, method, endpoint, loop, config.get(DeliveryKeys.CONN_TIMEOUT), listener, dial);
            stream.start(seek);
            return stream;
        } catch (GeneralSecurityException | RuntimeException e) {
            return failed(endpoint + ": " + e.getMessage(), listener);
        }
    }

    @Override
    public void measure(OrdererEndpoint endpoint, Consumer<Optional<Duration>> done) {
        String service = Objects.requireNonNull(method.getServiceName());
        try {
            new RoundTripMeasurement(channel(endpoint), service, loop, config.get(DeliveryKeys.CONN_TIMEOUT), done)
                    .start();
        } catch (GeneralSecurityException | RuntimeException cannotBeDialled) {
            done.accept(Optional.empty());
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

    private ManagedChannel channel(OrdererEndpoint endpoint) throws GeneralSecurityException {
        Endpoint address = Endpoint.parse(endpoint.address())
                .accepted()
                .orElseThrow(() -> new IllegalArgumentException("not host:port"));
        return network.open(new ConnectionPolicy(
                        config.get(DeliveryKeys.CONN_TIMEOUT),
                        config.get(DeliveryKeys.KEEPALIVE_INTERVAL),
                        config.get(DeliveryKeys.KEEPALIVE_TIMEOUT))
                .channelTo(
                        address, tls.enabled() ? tls.contextFor(endpoint) : null, network, Sender.ORDERER, BASE_WINDOW)
                .directExecutor()
                .maxInboundMessageSize((int) Math.min(
                        config.get(ConnectionKeys.MAX_RECV_MSG_SIZE),
                        LargeArrays.ofProcess().limit())));
    }
}
