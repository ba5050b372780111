package dev.grapevine.data.watch;

import dev.grapevine.data.Entry;
import dev.grapevine.proto.time.Alarm;
import dev.grapevine.proto.time.Scheduler;
import java.time.Duration;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;

/** Holds one publisher's events back until their predecessors have arrived, or the wait has timed out. It runs on the event loop. */
final class PublisherOrder {
    /** The wait begins again whenever a missing event arrives, because a member fetches a backlog in no order. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

    /** Only the store holds the values, so its quotas bound them. */
    private record Waiting(String key, long predecessor) {}

    private final ObjLongConsumer<String> listener;
    private final NavigableMap<Long, Waiting> waiting = new TreeMap<>();
    private final Alarm timeout;
    private final Alarm limit;
    private long released;

    /** @param listener gets the key and the version of each event in its turn */
    PublisherOrder(Scheduler scheduler, ObjLongConsumer<String> listener) {
        this.listener = listener;
        this.timeout = new Alarm(scheduler);
        this.limit = new Alarm(scheduler);
    }

    void add(Entry event) {
        boolean isProgress = waiting.higherKey(event.version()) != null;
        waiting.put(event.version(), new Waiting(event.key(), event.predecessor()));
        while (!waiting.isEmpty() && waiting.firstEntry().getValue().predecessor() <= released) {
            releaseFirst();
        }
        if (waiting.isEmpty()) {
            flush();
        } else if (isProgress || !timeout.isSet()) {
            timeout.set(TIMEOUT, this::flush);
            limit.setAtLatest(LONGEST_WAIT, this::flush);
        }
    }

    /** Ends the wait, and releases the events that have arrived. */
    void flush() {
        timeout.cancel();
        limit.cancel();
        while (!waiting.isEmpty()) {
            releaseFirst();
        }
    }

    private void releaseFirst() {
        Map.Entry<Long, Waiting> first = waiting.pollFirstEntry();
        released = Math.max(released, first.getKey());
        listener.accept(first.getValue().key(), first.getKey());
    }
}
