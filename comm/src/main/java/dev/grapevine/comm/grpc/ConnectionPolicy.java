package dev.grapevine.comm.grpc;

import dev.grapevine.comm.grpc.admission.ArrivingMessages;
import dev.grapevine.comm.grpc.admission.ArrivingMessages.Sender;
import dev.grapevine.comm.grpc.admission.CallStream;
import dev.grapevine.comm.grpc.window.ReceiveWindow;
import dev.grapevine.comm.grpc.wire.HeaderTableLimit;
import dev.grapevine.proto.Endpoint;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFactory;
import io.grpc.netty.shaded.io.netty.channel.ChannelOption;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * How a node dials and keeps its connections to peers, orderers and chaincode services. Every connection resolves its host anew when it is
 * dialled, has a dial timeout, and is closed when a keepalive ping gets no response. The owner of a failed connection opens a new one, after a
 * {@link dev.grapevine.base.time.Backoff} unless a client is waiting.
 *
 * <p>gRPC repeats only a call of the gateway, and only if the server has certainly not read it, as when it crosses a GOAWAY. The gateway itself
 * would have to assume that an orderer has the transaction.
 *
 * @param pingInterval the idle time before a keepalive ping. By default, Go servers disconnect a client that pings more than once a minute, so
 *     code that must know sooner uses {@link HealthCheck}
 */
public record ConnectionPolicy(Duration dialTimeout, Duration pingInterval, Duration pingTimeout) {
    /**
     * Begins a channel, to which the caller adds its executor and its message limits before it calls {@link NettyThreads#open}.
     *
     * @param tls null for none
     */
    public NettyChannelBuilder channelTo(
            Endpoint endpoint, @Nullable SslContext tls, NettyThreads threads, Sender sender) {
        return channelTo(endpoint, tls, threads, sender, CallStream.FULL_WINDOW);
    }

    /** Begins a channel whose flow control window has another size until the connection is busy. */
    public NettyChannelBuilder channelTo(
            Endpoint endpoint, @Nullable SslContext tls, NettyThreads threads, Sender sender, int baseWindow) {
        ChannelFactory<? extends Channel> channels = HeaderTableLimit.channels(
                threads.client(), http2 -> http2.decoder().frameListener(new ArrivingMessages(http2, sender)));
        NettyChannelBuilder builder = ClientChannels.to(endpoint, tls)
                .channelFactory(() -> {
                    Channel channel = channels.newChannel();
                    channel.pipeline().addFirst(new ReceiveWindow(baseWindow));
                    return channel;
                })
                .flowControlWindow(baseWindow)
                .withOption(
                        ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Math.min(Integer.MAX_VALUE, dialTimeout.toMillis()))
                .keepAliveTime(pingInterval.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(pingTimeout.toMillis(), TimeUnit.MILLISECONDS);
        return sender == Sender.ENDORSER ? builder.enableRetry() : builder.disableRetry();
    }
}
