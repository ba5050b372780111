package dev.grapevine.comm.grpc.admission;

import io.grpc.netty.shaded.io.netty.channel.Channel;
import io.grpc.netty.shaded.io.netty.channel.ChannelDuplexHandler;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** Slows a client down by not reading its socket for a moment, which treats all its streams alike. Only the connection's thread uses this class. */
final class ReadPause extends ChannelDuplexHandler {
    private static final long POLL = Duration.ofMillis(2).toNanos();
    private static final long LONGEST = Duration.ofSeconds(1).toNanos();

    /** A pause follows the read that completes so many resets. */
    static final int RESETS = 200;

    /** That pause lasts so many times as long as the read, so a flood gets a small share of the thread on any machine. */
    private static final int PAUSE_FACTOR = 9;

    private final Channel channel;
    private final LongSupplier clock;
    private boolean isPaused;
    private int resets;

    ReadPause(Channel channel, LongSupplier clock) {
        this.channel = channel;
        this.clock = clock;
    }

    /** Counts a stream that either side has reset before any response. */
    void countReset() {
        resets++;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        long begun = clock.getAsLong();
        context.fireChannelRead(bytes);
        if (resets >= RESETS) {
            resets = 0;
            long now = clock.getAsLong();
            long until = now + Math.min(LONGEST, PAUSE_FACTOR * (now - begun));
            pauseWhile(() -> clock.getAsLong() - until < 0);
        }
    }

    void pauseWhile(BooleanSupplier condition) {
        if (!isPaused) {
            poll(condition);
        }
    }

    private void poll(BooleanSupplier condition) {
        isPaused = channel.isActive() && condition.getAsBoolean();
        channel.config().setAutoRead(!isPaused);
        if (isPaused) {
            var unused = channel.eventLoop().schedule(() -> poll(condition), POLL, TimeUnit.NANOSECONDS);
        }
    }

    /** Netty's handlers of TLS and HTTP/2 ask for more bytes by themselves while automatic reading is off. */
    @Override
    public void read(ChannelHandlerContext context) {
        if (!isPaused) {
            context.read();
        }
    }
}
