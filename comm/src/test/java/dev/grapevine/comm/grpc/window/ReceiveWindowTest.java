package dev.grapevine.comm.grpc.window;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Settings;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two real HTTP/2 endpoints, between which the test carries the bytes one round trip at a time. */
class ReceiveWindowTest {
    private static final int BASE = 64 << 10;
    private static final int STREAM = 3;

    private final Quota quota = Quota.separate(Account.RECEIVE_WINDOWS, 16 << 20);
    private final Http2ConnectionHandler sending = endpoint(false);
    private final Http2ConnectionHandler receiving = endpoint(true);
    private final EmbeddedChannel sender = new EmbeddedChannel(sending);
    private long now;
    private final EmbeddedChannel receiver =
            new EmbeddedChannel(new ReceiveWindow(new WindowShares(quota), BASE, () -> now), receiving);
    private long received;

    private Http2ConnectionHandler endpoint(boolean isServer) {
        return new Http2ConnectionHandlerBuilder()
                .server(isServer)
                .gracefulShutdownTimeoutMillis(0)
                .initialSettings(new Http2Settings().initialWindowSize(BASE))
                .frameListener(new Http2FrameAdapter() {
                    @Override
                    public int onDataRead(
                            ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean isLast) {
                        received += data.readableBytes();
                        return data.readableBytes() + padding;
                    }
                })
                .build();
    }

    @BeforeEach
    void openStream() {
        receiver.freezeTime();
        ChannelHandlerContext context = sender.pipeline().firstContext();
        var unused = sending.encoder()
                .writeHeaders(context, STREAM, new DefaultHttp2Headers().path("/"), 0, false, context.newPromise());
        roundTrip();
    }

    @AfterEach
    void closeAndReturnTheShare() {
        sender.finishAndReleaseAll();
        receiver.finishAndReleaseAll();
        assertThat(quota.used()).isZero();
    }

    private void roundTrip() {
        carry(sender, receiver);
        carry(receiver, sender);
    }

    private static void carry(EmbeddedChannel from, EmbeddedChannel to) {
        from.flush();
        for (ByteBuf bytes = from.readOutbound(); bytes != null; bytes = from.readOutbound()) {
            to.writeInbound(bytes);
        }
    }

    /** Returns the round trips until the bytes have arrived, and gives up after a hundred. */
    private int send(int bytes) {
        ChannelHandlerContext context = sender.pipeline().firstContext();
        var unused = sending.encoder()
                .writeData(context, STREAM, Unpooled.wrappedBuffer(new byte[bytes]), 0, false, context.newPromise());
        long end = received + bytes;
        int trips = 0;
        for (; received < end && trips < 100; trips++) {
            roundTrip();
        }
        return trips;
    }

    private void idle(int seconds) {
        for (int second = 0; second < seconds; second++) {
            now += WindowShares.PERIOD;
            receiver.advanceTimeBy(1, TimeUnit.SECONDS);
            receiver.runScheduledPendingTasks();
            roundTrip();
        }
    }

    @Test
    void aBusyStreamSoonCarriesMegabytesInARoundTrip() {
        assertThat(send(16 << 20)).isLessThan(8);
        assertThat(send(4 << 20)).isOne();
    }

    /** The last bytes are less than half of the large window, so they have not been returned to it when it shrinks. */
    @Test
    void anIdleStreamLosesItsCreditAndStillGoesOn() {
        send(16 << 20);
        send(1 << 20);

        idle(63);

        assertThat(quota.used()).isZero();
        assertThat(sending.encoder().flowController().windowSize(sending.connection().stream(STREAM)))
                .isBetween(BASE / 2, BASE);
        assertThat(send(1 << 20)).isBetween(2, 5);
    }
}
