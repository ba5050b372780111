package dev.grapevine.comm.grpc.admission;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Looks at regular intervals whether a connection has no call. It then closes the connection, unless a service has ever responded on it. Such a
 * connection gets a ping instead, so that a NAT keeps it and the client's next call needs no handshake. Nothing waits for the ping's response,
 * because a client may be busy or suspended; TCP notices a host that is gone.
 */
final class IdleWatch {
    /** Tells the responses to these pings from those that gRPC expects. */
    static final long PING = 0x1d1e;

    private IdleWatch() {}

    /** @param context of gRPC's handler */
    @SuppressWarnings("FutureReturnValueIgnored") // a connection that fails needs neither a ping nor a close
    static void start(InboundConnection connection, ChannelHandlerContext context, Duration interval) {
        Http2ConnectionHandler http2 = (Http2ConnectionHandler) context.handler();
        Runnable look = () -> {
            if (!connection.calls.isEmpty()) {
                return;
            }
            if (connection.isKept()) {
                http2.encoder().writePing(context, false, PING, context.newPromise());
                context.flush();
            } else {
                // gRPC says GOAWAY first, and serves a call that crosses it.
                context.channel().close();
            }
        };
        Future<?> looks = context.executor()
                .scheduleWithFixedDelay(look, interval.toNanos(), interval.toNanos(), TimeUnit.NANOSECONDS);
        context.channel().closeFuture().addListener(closed -> looks.cancel(false));
    }
}
