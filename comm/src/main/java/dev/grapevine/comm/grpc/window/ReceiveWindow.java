package dev.grapevine.comm.grpc.window;

import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2LocalFlowController;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Settings;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the HTTP/2 windows of a connection follow its line, as {@link WindowShares} decides. gRPC's own tuning cannot be used, because it never takes
 * a window back and knows no limit for all connections together. A window changes by a SETTINGS frame, which also revokes the credit that the sender
 * has not used. On the connection's thread.
 *
 * <p>For gossip, the deliver client, the gateway and chaincode services, a window begins at 1 MiB, or at 128 KiB for an
 * orderer's stream. It grows fourfold whenever half of it arrives within a second.
 */
public final class ReceiveWindow extends ChannelInboundHandlerAdapter {
    private final WindowShares.Share share;
    private final int base;
    private final LongSupplier clock;
    private @Nullable Tuning tuning;

    /** @param base the window that the connection's stream has without a share */
    public ReceiveWindow(int base) {
        this(WindowShares.OF_PROCESS, base, System::nanoTime);
    }

    ReceiveWindow(WindowShares shares, int base, LongSupplier clock) {
        this.clock = clock;
        this.share = shares.open(base);
        this.base = base;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Http2Exception {
        boolean grows = message instanceof ByteBuf bytes && share.received(bytes.readableBytes(), clock.getAsLong());
        context.fireChannelRead(message);
        if (grows && tuning == null) {
            ChannelHandlerContext http2 = context.pipeline().context(Http2ConnectionHandler.class);
            tuning = http2 == null || !context.channel().isActive() ? null : new Tuning(http2);
        }
        if (tuning != null) {
            tuning.follow();
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (tuning != null) {
            tuning.ticks.cancel(false);
        }
        share.close();
    }

    /** Exists from the first growth on, so a connection that is never busy runs no timer. */
    private final class Tuning {
        private final ChannelHandlerContext context;
        private final Http2ConnectionHandler http2;
        private final Http2LocalFlowController windows;
        private final Future<?> ticks;
        private final int firstSetting;
        private int announcedExtra;
        private int appliedSetting;

        Tuning(ChannelHandlerContext context) throws Http2Exception {
            this.context = context;
            this.http2 = (Http2ConnectionHandler) context.handler();
            this.windows = http2.decoder().flowController();
            this.firstSetting = windows.initialWindowSize();
            this.appliedSetting = firstSetting;
            // gRPC refills the connection's window as bytes arrive, so that window holds no memory.
            windows.incrementWindowSize(http2.connection().connectionStream(), WindowShares.LARGEST);
            this.ticks = context.executor()
                    .scheduleWithFixedDelay(this::tick, WindowShares.PERIOD, WindowShares.PERIOD, TimeUnit.NANOSECONDS);
        }

        private void tick() {
            try {
                share.review(clock.getAsLong(), Math.max(appliedSetting - firstSetting, unread() - base));
                follow();
            } catch (Http2Exception e) {
                http2.onError(context, false, e);
            }
        }

        private long unread() throws Http2Exception {
            long[] bytes = {0};
            http2.connection().forEachActiveStream(stream -> {
                bytes[0] += windows.unconsumedBytes(stream);
                return true;
            });
            return bytes[0];
        }

        @SuppressWarnings("FutureReturnValueIgnored") // a connection that is gone needs no window
        void follow() throws Http2Exception {
            if (share.extra() != announcedExtra) {
                announcedExtra = share.extra();
                int setting = firstSetting + announcedExtra;
                // The sender may use a larger window before it acknowledges it. Netty applies a smaller one at the
                // acknowledgement.
                windows.initialWindowSize(Math.max(setting, windows.initialWindowSize()));
                http2.encoder()
                        .writeSettings(context, new Http2Settings().initialWindowSize(setting), context.newPromise());
                context.flush();
            }
            if (windows.initialWindowSize() < appliedSetting) {
                // The sender may have no credit left now, and Netty would renew it only when further bytes are
                // consumed.
                http2.connection().forEachActiveStream(stream -> {
                    windows.incrementWindowSize(stream, 0);
                    return true;
                });
                context.flush();
            }
            appliedSetting = windows.initialWindowSize();
        }
    }
}
