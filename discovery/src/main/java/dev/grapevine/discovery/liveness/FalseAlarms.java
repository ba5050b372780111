package dev.grapevine.discovery.liveness;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Suspicions that were refuted. A busy moment brings a thousand of them, and the log has one line when it is over. */
final class FalseAlarms {
    private static final Duration QUIET = Duration.ofSeconds(10);
    private static final int NAMED = 5;

    private final Scheduler scheduler;
    private final Consumer<String> log;
    private final Alarm quiet;
    private final Set<PkiId> some = new TreeSet<>();
    private long since;
    private int count;

    FalseAlarms(Scheduler scheduler, Consumer<String> log) {
        this.scheduler = scheduler;
        this.log = log;
        this.quiet = new Alarm(scheduler);
    }

    void add(PkiId refuted) {
        if (count == 0) {
            since = scheduler.nanoTime();
        }
        count++;
        if (some.size() < NAMED) {
            some.add(refuted);
        }
        quiet.set(QUIET, this::tell);
    }

    private void tell() {
        long seconds =
                Duration.ofNanos(scheduler.nanoTime() - since).minus(QUIET).toSeconds() + 1;
        log.accept("False suspicions have subsided: %d were refuted within %d s, by peers such as %s"
                .formatted(count, seconds, some));
        clear();
    }

    void clear() {
        quiet.cancel();
        some.clear();
        count = 0;
    }
}
