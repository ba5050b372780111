package dev.grapevine.comm.grpc.wire;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelFactory;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.ReflectiveChannelFactory;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2CodecUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Error;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameListenerDecorator;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2HeadersEncoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Settings;
import java.util.function.Consumer;

/**
 * Bounds the HPACK table of the headers that a connection sends. Netty 4.2.17 lets the other side choose a size of up to 4 GiB, and buffers each
 * change of that size until the next headers go out.
 */
public final class HeaderTableLimit extends Http2FrameListenerDecorator {
    /** Real clients and servers set the size once, if at all. */
    private static final int MAX_CHANGES = 100;

    private final Http2HeadersEncoder.Configuration encoder;
    private int changes;

    private HeaderTableLimit(Http2ConnectionHandler http2) {
        super(http2.decoder().frameListener());
        this.encoder = http2.encoder().configuration().headersConfiguration();
    }

    /** Creates channels with this limit. A listening channel passes it on to the connections that it accepts. */
    public static <C extends Channel> ChannelFactory<C> channels(Class<C> type) {
        return channels(type, http2 -> {});
    }

    /** Also runs a task for each connection, as soon as it speaks HTTP/2. */
    public static <C extends Channel> ChannelFactory<C> channels(Class<C> type, Consumer<Http2ConnectionHandler> task) {
        ChannelFactory<C> plain = new ReflectiveChannelFactory<>(type);
        return () -> {
            C channel = plain.newChannel();
            channel.pipeline().addFirst(new Installer(task));
            return channel;
        };
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext context, Http2Settings settings) throws Http2Exception {
        if (settings.headerTableSize() != null && ++changes > MAX_CHANGES) {
            // A graceful close would go on reading while a call is open.
            var unused = context.close();
            throw Http2Exception.connectionError(Http2Error.ENHANCE_YOUR_CALM, "too many header table sizes");
        }
        shrink();
        super.onSettingsRead(context, settings);
    }

    private void shrink() throws Http2Exception {
        if (encoder.maxHeaderTableSize() > Http2CodecUtil.DEFAULT_HEADER_TABLE_SIZE) {
            encoder.maxHeaderTableSize(Http2CodecUtil.DEFAULT_HEADER_TABLE_SIZE);
        }
    }

    /** Waits for gRPC's handler, which may appear and get its first frames during the read that ends a TLS handshake. */
    private static final class Installer extends ChannelInboundHandlerAdapter {
        private final Consumer<Http2ConnectionHandler> task;

        Installer(Consumer<Http2ConnectionHandler> task) {
            this.task = task;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) throws Http2Exception {
            if (message instanceof Channel accepted) {
                accepted.pipeline().addFirst(new Installer(task));
            }
            install(context);
            context.fireChannelRead(message);
            install(context);
        }

        private void install(ChannelHandlerContext context) throws Http2Exception {
            Http2ConnectionHandler http2 = context.pipeline().get(Http2ConnectionHandler.class);
            if (http2 != null && !context.isRemoved()) {
                HeaderTableLimit limit = new HeaderTableLimit(http2);
                http2.decoder().frameListener(limit);
                limit.shrink();
                task.accept(http2);
                context.pipeline().remove(this);
            }
        }
    }
}
