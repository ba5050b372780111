package dev.grapevine.data.watch;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.data.Entry;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/**
 * Holds one publisher's events back until their predecessors have arrived, or the wait has timed out. It runs on the event loop.
 *
 * <p>Events wait for 5 s, or for up to 30 s while other missing events keep arriving, but never for more than half of
 * their remaining TTL. A new listener also waits for an event that has expired or was replaced.
 */
final class PublisherOrder {
    /** The wait begins again whenever a missing event arrives, because a member fetches a backlog in no order. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

    /**
     * Only the store holds the values, so its quotas bound them.
     *
     * @param due when the event is released at the latest
     */
    private record Waiting(String key, long predecessor, long due) {}

    private final ObjLongConsumer<String> listener;
    private final NavigableMap<Long, Waiting> waiting = new TreeMap<>();
    private final Alarm timeout;
    private final Alarm expiry;
    private final Scheduler scheduler;
    private long released;
    /** The event that began the wait. Only earlier ones belong to the backlog, because a busy publisher's new ones arrive in disorder for ever. */
    private long firstHeld;

    /** @param listener gets the key and the version of each event in its turn */
    PublisherOrder(Scheduler scheduler, ObjLongConsumer<String> listener) {
        this.listener = listener;
        this.timeout = new Alarm(scheduler);
        this.expiry = new Alarm(scheduler);
        this.scheduler = scheduler;
    }

    void add(Entry event) {
        Instant now = scheduler.wallTime();
        // An event waits for at most half of the rest of its TTL. One that has expired will not be delivered anyway.
        Duration patience = event.until().isAfter(now) && event.until().isBefore(now.plus(LONGEST_WAIT.multipliedBy(2)))
                ? Duration.between(now, event.until()).dividedBy(2)
                : LONGEST_WAIT;
        firstHeld = waiting.isEmpty() ? event.version() : firstHeld;
        waiting.put(
                event.version(),
                new Waiting(event.key(), event.predecessor(), scheduler.nanoTime() + patience.toNanos()));
        releaseUpTo(released);
        if (!waiting.isEmpty()) {
            expiry.setAtLatest(patience, this::releaseDue);
            if (event.version() <= firstHeld) {
                timeout.set(TIMEOUT, this::flush);
            }
        }
    }

    private void releaseDue() {
        long now = scheduler.nanoTime();
        waiting.descendingMap().entrySet().stream()
                .filter(event -> event.getValue().due() - now <= 0)
                .findFirst()
                .ifPresent(last -> releaseUpTo(last.getKey()));
        waiting.values().stream()
                .map(event -> Duration.ofNanos(event.due() - now))
                .min(Comparator.naturalOrder())
                .ifPresent(delay -> expiry.setAtLatest(delay, this::releaseDue));
    }

    /** Releases the events up to a version, and then those whose predecessors have been released. */
    private void releaseUpTo(long version) {
        while (!waiting.isEmpty()
                && (waiting.firstKey() <= version
                        || waiting.firstEntry().getValue().predecessor() <= released)) {
            releaseFirst();
        }
        if (waiting.isEmpty()) {
            timeout.cancel();
            expiry.cancel();
        }
    }

    /** Ends the wait, and releases the events that have arrived. */
    void flush() {
        releaseUpTo(Long.MAX_VALUE);
    }

    private void releaseFirst() {
        Map.Entry<Long, Waiting> first = waiting.pollFirstEntry();
        released = Math.max(released, first.getKey());
        listener.accept(first.getValue().key(), first.getKey());
    }
}
