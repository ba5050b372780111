package dev.grapevine.peer.orderer;

import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.time.Alarm;
import dev.grapevine.proto.time.Scheduler;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import dev.grapevine.state.deliver.DeliverConfig;
import io.grpc.ManagedChannel;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.common.Envelope;

/**
 * Opens Deliver streams over gRPC. Each has a connection of its own, as a stream lives for hours and ends with its connection.
 *
 * @param loop where listeners are told
 * @param network Netty's threads, shared with the rest of the node and not closed here
 */
public record GrpcOrdererStreams(Scheduler loop, NettyThreads network, OrdererTls tls, DeliverConfig config)
        implements OrdererStream.Source {
    /** Largest message taken, in bytes; Fabric's. */
    private static final int MAX_MESSAGE_BYTES = 100 * 1024 * 1024;

    /** The bytes that an ordering node may send ahead of our reading: a few blocks of usual size. */
    private static final int FLOW_CONTROL_WINDOW = 4 * 1024 * 1024;

    @Override
    public OrdererStream open(OrdererEndpoint endpoint, Envelope seek, OrdererStream.Listener listener) {
        try {
            GrpcOrdererStream stream =
                    new GrpcOrdererStream(channel(endpoint), endpoint, loop, config.connTimeout(), listener);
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

    private ManagedChannel channel(OrdererEndpoint endpoint) throws GeneralSecurityException {
        Endpoint address = Endpoint.parse(endpoint.address())
                .accepted()
                .orElseThrow(() -> new IllegalArgumentException("not host:port"));
        return ClientChannels.to(address, tls.enabled() ? tls.contextFor(endpoint) : null)
                .eventLoopGroup(network.group())
                .channelType(network.client())
                .directExecutor()
                .maxInboundMessageSize(MAX_MESSAGE_BYTES)
                .flowControlWindow(FLOW_CONTROL_WINDOW)
                .keepAliveTime(config.keepaliveInterval().toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(config.keepaliveTimeout().toMillis(), TimeUnit.MILLISECONDS)
                .disableRetry()
                .build();
    }
}
