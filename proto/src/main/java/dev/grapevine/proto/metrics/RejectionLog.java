package dev.grapevine.proto.metrics;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_REJECTED;

import dev.grapevine.base.time.LogThrottle;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Rejection;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Counts what was refused (metric {@code gossip_rejected}, by reason) and says so in the log, at most once in ten seconds
 * for each reason, so that no sender can fill the disk. Those with whom we share no channel call again and again, which is worth a line
 * an hour, as are our own calls. On the loop only.
 */
public final class RejectionLog {
    private static final Duration QUIET = Duration.ofSeconds(10);
    private static final Duration QUIET_ABOUT_HARMLESS = Duration.ofHours(1);

    private final Logger log = LoggerFactory.getLogger(RejectionLog.class);
    private final Scheduler scheduler;
    private final Meters meters;
    private final Map<String, LogThrottle> byReason = new HashMap<>();
    private BiConsumer<Object, Rejection> observer = (from, why) -> {};

    public RejectionLog(Scheduler scheduler, Meters meters) {
        this.scheduler = scheduler;
        this.meters = meters;
    }

    /** Shows every refusal to somebody. */
    public void observe(BiConsumer<Object, Rejection> newObserver) {
        observer = newObserver;
    }

    /**
     * Records one refusal.
     *
     * @param from who is to blame, for the log: a PKI-ID, an address
     */
    public void report(Object from, Rejection why) {
        GOSSIP_REJECTED.in(meters, why.reason()).increment();
        observer.accept(from, why);
        boolean harmless = why.isHarmless();
        byReason.computeIfAbsent(why.reason(), first -> new LogThrottle(1, harmless ? QUIET_ABOUT_HARMLESS : QUIET))
                .admit(scheduler.nanoTime())
                .ifPresent(omitted -> log.atLevel(harmless ? Level.INFO : Level.WARN)
                        .log(
                                "Rejected input from {}: {}{}",
                                from,
                                why,
                                omitted > 0 ? " (and " + omitted + " more)" : ""));
    }
}
