package dev.grapevine.devnet.ca;

import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslHandler;
import io.grpc.netty.shaded.io.netty.handler.timeout.ReadTimeoutException;
import java.util.Optional;
import java.util.function.Consumer;

/** Reports a client that begins TLS and disconnects without a request. It follows the TLS handler, and leaves at the first byte. */
final class HandshakeWatch extends ChannelInboundHandlerAdapter {
    private final Consumer<Optional<Throwable>> failed;

    HandshakeWatch(Consumer<Optional<Throwable>> failed) {
        this.failed = failed;
    }

    @Override
    public void channelRead(ChannelHandlerContext client, Object bytes) {
        client.pipeline().remove(this);
        client.fireChannelRead(bytes);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext client, Throwable failure) {
        if (failure instanceof ReadTimeoutException) {
            client.pipeline().remove(this);
        }
        client.fireExceptionCaught(failure);
    }

    @Override
    public void channelInactive(ChannelHandlerContext client) {
        SslHandler tls = client.pipeline().get(SslHandler.class);
        if (tls != null) {
            failed.accept(Optional.ofNullable(tls.handshakeFuture().cause()));
        }
        client.fireChannelInactive();
    }
}
