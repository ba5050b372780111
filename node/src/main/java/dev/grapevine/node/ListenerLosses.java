package dev.grapevine.node;

import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;

/** Raises a finding while a node's listeners have lately lost events. This class is thread-safe. */
final class ListenerLosses {
    private static final Duration REPORTED = Duration.ofMinutes(10);

    private final LongSupplier clock;
    private long count;
    private long latest;

    ListenerLosses(LongSupplier clock) {
        this.clock = clock;
    }

    synchronized void add(long events) {
        count += events;
        latest = clock.getAsLong();
    }

    synchronized List<HealthFinding> findings() {
        if (clock.getAsLong() - latest > REPORTED.toNanos()) {
            count = 0;
        }
        return count == 0
                ? List.of()
                : List.of(Problem.EVENTS_LOST.of("application", "has missed " + count + " of its listeners' events"));
    }
}
