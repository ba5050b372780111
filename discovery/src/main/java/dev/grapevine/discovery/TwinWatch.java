package dev.grapevine.discovery;

import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Backoff;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.Timestamp;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reacts to an echo: a newer alive message with this node's signature, which this process has not made. It comes from a twin (another process
 * with the same identity), or from an earlier run whose clock was ahead.
 *
 * <p>The node claims its identity with the next incarnation, and for a while announces itself every second. A twin that is displaced in this
 * way sees those announcements, and makes no claim of its own until they stop. So live twins do not race, and a survivor waits only seconds.
 *
 * <p>Other peers send an echo when their membership digests differ at this identity, when its incarnation changes, and when it sends a probe
 * although they count it as dead. Digests echo a twin's state info in the same way. Unless this node is displaced, it supersedes that state info
 * with a new incarnation, which its leadership messages then use too.
 */
final class TwinWatch {
    private static final Logger LOG = LoggerFactory.getLogger(TwinWatch.class);

    private static final Duration ANNOUNCEMENT_INTERVAL = Duration.ofSeconds(1);

    /** How long a claim is announced. The claimant cannot see whether its twin has exited, so it stops in order to find out. */
    private static final Backoff CLAIM_TIME = Backoff.doubling(Duration.ofSeconds(30), Duration.ofMinutes(10));

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** A claim has lapsed if other peers still hold the same announcement after this time. */
    private static final Duration LAPSE = Duration.ofSeconds(3);

    /** A displaced node that gets no more echoes stops polling after this time. */
    private static final Duration ECHO_TIMEOUT = Duration.ofSeconds(30);

    /** A start takes its incarnation from the clock, and a claim adds 1. So an incarnation this close to ours is a running twin's claim. */
    private static final long CLAIM_DISTANCE = 1_000;

    private final Scheduler scheduler;
    private final OwnAlive own;
    private final Runnable announce;
    private final Runnable poll;
    private final Alarm alarm;

    /** The claims in a row against the same twin. */
    private int claims;

    /** The newest echo, while this node is displaced. */
    private @Nullable Timestamp rival;

    private long rivalSeenAt;
    private boolean stopped;

    /**
     * @param announce spreads a new alive message
     * @param poll asks other peers for their membership, which brings an echo if they hold one
     */
    TwinWatch(Scheduler scheduler, OwnAlive own, Runnable announce, Runnable poll) {
        this.scheduler = scheduler;
        this.own = own;
        this.announce = announce;
        this.poll = poll;
        this.alarm = new Alarm(scheduler);
    }

    /** Takes a verified echo, whose sender lists it as alive or as dead. */
    void echoed(Alive echo, boolean alive) {
        if (stopped) {
            return;
        }
        boolean isClaim =
                Long.compareUnsigned(echo.sent().incarnation() - own.time().incarnation(), CLAIM_DISTANCE) < 0;
        Timestamp newest = rival;
        if (newest == null) {
            report(echo, isClaim);
            boolean ownClaimHasLapsed = claims > 0 && !alarm.isSet();
            if (isClaim && alive && !ownClaimHasLapsed) {
                standBack(echo.sent());
            } else {
                claim(echo.sent(), isClaim ? claims + 1 : 1);
            }
        } else if (!alive && !newest.isNewerThan(echo.sent())) {
            claim(echo.sent(), 1);
        } else if (echo.sent().isNewerThan(newest)) {
            standBack(echo.sent());
        } else if (scheduler.nanoTime() - rivalSeenAt >= LAPSE.toNanos()) {
            claim(newest, 1);
        }
    }

    /** The message of an earlier run would have come back soon after the start, and its incarnation would be ahead of the clock. */
    private void report(Alive echo, boolean isClaim) {
        if (isClaim
                || !own.isIntroducing()
                || !echo.endpoint().equals(own.member().endpoint())
                || Long.compareUnsigned(echo.sent().incarnation(), scheduler.wallNanos()) <= 0) {
            LOG.error(
                    "Another peer is using this peer's certificate: endpoint='{}'. Give every peer its own certificate",
                    Printable.of(echo.member("").preferredEndpoint()));
        }
    }

    private void claim(Timestamp echo, int inARow) {
        own.outlive(echo);
        LOG.warn("Another peer has seen a newer incarnation of this peer: seen={}; continuing as {}", echo, own.time());
        rival = null;
        claims = inARow;
        announceUntil(scheduler.nanoTime() + CLAIM_TIME.after(claims).toNanos());
    }

    private void announceUntil(long end) {
        if (scheduler.nanoTime() - end < 0) {
            alarm.set(ANNOUNCEMENT_INTERVAL, () -> announceUntil(end));
            announce.run();
        }
    }

    private void standBack(Timestamp echo) {
        claims = 0;
        rival = echo;
        rivalSeenAt = scheduler.nanoTime();
        alarm.set(POLL_INTERVAL, this::pollWhileDisplaced);
    }

    private void pollWhileDisplaced() {
        if (scheduler.nanoTime() - rivalSeenAt >= ECHO_TIMEOUT.toNanos()) {
            rival = null;
        } else {
            alarm.set(POLL_INTERVAL, this::pollWhileDisplaced);
            poll.run();
        }
    }

    boolean isDisplaced() {
        return rival != null;
    }

    void stop() {
        stopped = true;
        alarm.cancel();
    }
}
