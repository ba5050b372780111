package dev.grapevine.node;

import dev.grapevine.base.GoDuration;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import java.time.Duration;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a node out of service before it stops. Gossip and commits go on throughout, because the remaining calls need them. On the loop
 * only.
 */
final class Drain {
    private static final Duration POLL = Duration.ofMillis(20);

    /** A transaction is a series of calls, so a shorter pause does not show that the clients have finished. */
    private static final Duration PAUSE = Duration.ofMillis(250);

    /** The time for Go peers to hear of the stop, and for the private data that they have pushed until then to be acknowledged. */
    private static final Duration LAST_PUSHES = Duration.ofMillis(750);

    private static final Logger log = LoggerFactory.getLogger(Drain.class);

    private final Scheduler loop;
    private final Alarm alarm;
    private final NodeParts parts;
    private final Predicate<Duration> isIdleFor;
    private final Runnable refuseNewCalls;

    Drain(Scheduler loop, NodeParts parts, Predicate<Duration> isIdleFor, Runnable refuseNewCalls) {
        this.loop = loop;
        this.alarm = new Alarm(loop);
        this.parts = parts;
        this.isIdleFor = isIdleFor;
        this.refuseNewCalls = refuseNewCalls;
    }

    /**
     * Runs {@code done} after {@code delay}, {@code timeout} and {@link #LAST_PUSHES} at the latest.
     *
     * @param delay the time that a load balancer needs to notice that the node is not ready
     */
    void start(Duration delay, Duration timeout, Runnable done) {
        log.info("Draining before shutdown: delay={} timeout={}", GoDuration.text(delay), GoDuration.text(timeout));
        // Other peers react faster than a load balancer, and may have no other endorser, so they are told late.
        Duration notice = delay.dividedBy(3);
        alarm.set(delay.minus(notice), () -> {
            alarm.set(notice, () -> finishCalls(timeout, done));
            parts.withdraw();
        });
        parts.handOver();
    }

    /** Clients that keep their connection never pause. They are sent away while their last calls can still wait for a block. */
    private void finishCalls(Duration timeout, Runnable done) {
        long begun = loop.nanoTime();
        whenIdle(begun + timeout.toNanos() / 4, () -> {
            refuseNewCalls.run();
            whenIdle(begun + timeout.toNanos(), () -> {
                if (!isIdleFor.test(Duration.ZERO)) {
                    log.warn("Shutdown cancels calls that have not finished within peer.shutdown.timeout");
                }
                alarm.set(parts.announceStop() ? LAST_PUSHES : Duration.ZERO, done);
            });
        });
    }

    private void whenIdle(long deadline, Runnable next) {
        if (isIdleFor.test(PAUSE) || loop.nanoTime() - deadline >= 0) {
            next.run();
        } else {
            alarm.set(POLL, () -> whenIdle(deadline, next));
        }
    }
}
