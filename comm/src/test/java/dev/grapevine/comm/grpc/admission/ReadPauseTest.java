package dev.grapevine.comm.grpc.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.ChannelInboundHandlerAdapter;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReadPauseTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private long millis;
    private int reads;
    private final ReadPause pause = new ReadPause(channel, () -> TimeUnit.MILLISECONDS.toNanos(millis));

    /** Each read takes 10 ms, and consists of a number of resets. */
    ReadPauseTest() {
        channel.pipeline()
                .addLast(
                        new ChannelDuplexHandler() {
                            @Override
                            public void read(ChannelHandlerContext context) {
                                reads++;
                            }
                        },
                        pause,
                        new ChannelInboundHandlerAdapter() {
                            @Override
                            public void channelRead(ChannelHandlerContext context, Object resets) {
                                millis += 10;
                                IntStream.range(0, (int) resets).forEach(reset -> pause.countReset());
                            }
                        });
    }

    private boolean readsAfter(int moreMillis) {
        millis += moreMillis;
        channel.advanceTimeBy(moreMillis, TimeUnit.MILLISECONDS);
        channel.runScheduledPendingTasks();
        reads = 0;
        channel.read();
        assertThat(channel.config().isAutoRead()).isEqualTo(reads > 0);
        return reads > 0;
    }

    @Test
    void aConnectionThatFloodsResetsGetsATenthOfTheThreadAndStaysOpen() {
        channel.writeInbound(ReadPause.RESETS - 1);
        assertThat(readsAfter(0)).isTrue();

        channel.writeInbound(1);

        assertThat(readsAfter(80)).isFalse();
        assertThat(readsAfter(10)).isTrue();
        assertThat(channel.isOpen()).isTrue();
    }
}
