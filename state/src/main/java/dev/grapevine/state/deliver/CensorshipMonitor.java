package dev.grapevine.state.deliver;

import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.base.time.Scheduler;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Judges whether a stream brings the blocks that are known to exist. The stream is late when it brings no bytes for a while though a next block
 * exists, or when it has long been behind and comes no closer. While we have no room for more it is not.
 *
 * <p>A congested link looks like withholding. So the peer waits up to {@code blockCensorshipTimeoutKey} for a block whose bytes keep arriving.
 * Each switch of orderer also doubles its timeout for a silent stream, up to that same limit.
 *
 * <p>With more withholding orderers than BFT tolerates, a peer learns of a block only as it does under Raft: from a
 * peer that has the block, or from a submission through a Grapevine gateway. A submission may not count while that
 * gateway is catching up.
 */
final class CensorshipMonitor {
    private final Scheduler scheduler;
    private final Duration usual;
    private final Duration longest;
    private final DeliverMetrics metrics;
    private final Runnable onLate;
    private final Alarm alarm;
    private @Nullable BlockStream stream;
    private long end;

    /** The goal of the stream, and how it stood when that was set. */
    private long goal;

    private long distance;
    private long since;
    private long position;
    private long waitingSince;

    private int lateStreams;
    private long lateAt;

    /** @param onLate told that the stream is late, which is judged no further then */
    CensorshipMonitor(Scheduler scheduler, DeliverConfig config, DeliverMetrics metrics, Runnable onLate) {
        this.scheduler = scheduler;
        this.usual = config.get(DeliveryKeys.CONN_TIMEOUT);
        this.longest = config.get(DeliveryKeys.BLOCK_CENSORSHIP_TIMEOUT_KEY);
        this.metrics = metrics;
        this.onLate = onLate;
        this.alarm = new Alarm(scheduler);
    }

    /** Judges this stream from now on. */
    void begin(BlockStream opened) {
        stream = opened;
        setGoal(opened);
    }

    void stop() {
        stream = null;
        metrics.behind(0);
        alarm.cancel();
    }

    /** It is proven that a block of this number exists. */
    void exists(long number) {
        if (Long.compareUnsigned(number, end) >= 0) {
            end = number + 1;
        }
        if (stream != null && !alarm.isSet()) {
            setGoal(stream);
        }
    }

    /** One past the last block that is known to exist. */
    long knownEnd() {
        return end;
    }

    /** Whether the stream has owed a block for the usual time, which is less than its time limit after earlier late streams. */
    boolean isOverdue() {
        return stream != null
                && stream.isWaiting()
                && !stream.isArriving()
                && alarm.isSet()
                && stream.next() == position
                && scheduler.nanoTime() - waitingSince >= usual.toNanos();
    }

    private long behind(BlockStream judged) {
        return Math.max(0, end - judged.next());
    }

    private void setGoal(BlockStream judged) {
        goal = end;
        distance = behind(judged);
        since = scheduler.nanoTime();
        metrics.behind(distance);
        if (distance > 0) {
            waitFor(judged);
        }
    }

    private void waitFor(BlockStream judged) {
        position = judged.next();
        waitingSince = scheduler.nanoTime();
        alarm.set(patience(), () -> judge(judged));
    }

    /** A congested link looks like an orderer that withholds blocks. They come at last, as each further stream is given more time. */
    private Duration patience() {
        if (scheduler.nanoTime() - lateAt >= OrdererChoice.DISTRUST.toNanos()) {
            lateStreams = 0;
        }
        return Backoff.doubling(usual, longest).after(lateStreams + 1);
    }

    private void judge(BlockStream judged) {
        boolean reached = Long.compareUnsigned(judged.next(), goal) >= 0;
        boolean forLong = scheduler.nanoTime() - since >= longest.toNanos();
        boolean closer = behind(judged) < distance;
        metrics.behind(behind(judged));
        if (reached || !judged.isWaiting() || (forLong && closer)) {
            setGoal(judged);
        } else if (forLong || (judged.next() == position && !judged.isArriving())) {
            lateStreams++;
            lateAt = scheduler.nanoTime();
            stop();
            onLate.run();
        } else {
            waitFor(judged);
            alarm.setAtLatest(longest.minusNanos(scheduler.nanoTime() - since), () -> judge(judged));
        }
    }
}
