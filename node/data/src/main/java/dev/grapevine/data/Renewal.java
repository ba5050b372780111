package dev.grapevine.data;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Pending;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.proto.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a valid signature on every write that still counts. The writer's member signs it again, with whichever certificate it has by then.
 * Its heir does so if that member is gone, and any member of its organisation does if the entry has lapsed and stays so.
 *
 * <p>After more than two days off, members may have to sign their data again, so a new member can get some values only
 * after it has caught up. Each organisation signs only its own data.
 */
final class Renewal {
    private static final int AT_ONCE = 50;
    private static final Duration PAUSE = Duration.ofMillis(20);
    private static final Duration PATIENCE = Duration.ofSeconds(15);
    private static final int PARTS_OF_A_LIFE = 3;

    private final Logger log = LoggerFactory.getLogger(Renewal.class);
    private final ScopeParts parts;
    private final EntryStore store;
    private final Scheduler scheduler;
    private final Consumer<Entry> taker;
    private final Runnable done;
    private final Alarm alarm;
    private final Queue<Entry> due = new ArrayDeque<>();
    private boolean signing;
    private boolean stopped;
    private boolean forAnybody;

    /**
     * @param taker takes each entry that has been signed again
     * @param done runs at the end of each turn
     */
    Renewal(ScopeParts parts, Consumer<Entry> taker, Runnable done) {
        this.parts = parts;
        this.store = parts.store();
        this.scheduler = parts.ports().scheduler();
        this.taker = taker;
        this.done = done;
        this.alarm = new Alarm(scheduler);
    }

    /** Moves a per-member value to this member's current certificate, under whose ID readers look for it. */
    void claim(Entry entry) {
        if (isUnclaimed(entry)) {
            CompletableFuture<?> unused = parts.writes().add(() -> sign(entry), taker);
        }
    }

    private boolean isUnclaimed(Entry entry) {
        return entry.reading() == Reading.OWN
                && !entry.writer().equals(parts.ports().self().pkiId())
                && parts.isOfThisMember(entry)
                && store.slotOf(entry.claim())
                        .of(parts.ports().self().pkiId())
                        .filter(own -> own.version() >= entry.version())
                        .isEmpty();
    }

    /** Signs the entries that are due, a few at a time. */
    void turn() {
        Instant now = scheduler.wallTime();
        Duration notice = parts.limits().lifetime().dividedBy(PARTS_OF_A_LIFE);
        Instant overdue = now.plus(notice.dividedBy(2));
        Successors heirs = new Successors(parts.scope(), parts.ports(), parts.intake());
        forAnybody = false;
        due.clear();
        Stream.concat(store.lapsed().stream(), store.endingBefore(now.plus(notice)).stream())
                .filter(entry -> parts.isOfThisMember(entry)
                        || (entry.reading().isInherited()
                                && (store.hasLapsed(entry) || entry.end().isBefore(overdue))
                                && heirs.areWe(entry)))
                .sorted(Comparator.comparing(entry -> !parts.isOfThisMember(entry)))
                .forEach(due::add);
        next();
    }

    private void next() {
        if (signing || stopped) {
            return;
        }
        for (int count = 0; count < AT_ONCE && !due.isEmpty(); count++) {
            Entry entry = due.remove();
            if (newEnd(entry).isPresent()) {
                CompletableFuture<?> signed = parts.writes().add(() -> sign(entry), taker);
                if (!signed.isDone()) {
                    signing = true;
                    CompletableFuture<?> unused = signed.whenComplete((verdict, failure) -> {
                        signing = false;
                        alarm.set(Duration.ZERO, this::next);
                    });
                    return;
                }
            }
        }
        if (due.isEmpty()) {
            finish();
        } else {
            alarm.set(PAUSE, this::next);
        }
    }

    private void finish() {
        int left = orphans().size();
        if (left > 0 && !forAnybody) {
            alarm.set(PATIENCE.plusNanos(scheduler.random().nextLong(PATIENCE.toNanos())), () -> {
                List<Entry> orphans = orphans();
                // While their number falls, another member is at work.
                forAnybody = orphans.size() >= left;
                if (forAnybody) {
                    due.addAll(orphans);
                }
                next();
            });
            return;
        }
        if (left > 0) {
            log.warn(
                    "Cannot sign shared data again, so new members will not get it; check this member's key and quota: scope={} entries={}",
                    parts.scope(),
                    left);
        }
        done.run();
    }

    private List<Entry> orphans() {
        return store.lapsed().stream()
                .filter(entry -> parts.answersFor(entry) && newEnd(entry).isPresent())
                .toList();
    }

    private Pending<Verdict<Entry>> sign(Entry entry) {
        return newEnd(entry)
                .map(end -> parts.author().signAgain(entry, end, parts.isOfThisMember(entry)))
                .orElseGet(() -> Pending.ready(
                        scheduler, Verdict.rejected("replaced-entry", "the entry needs no new signature")));
    }

    /** Returns the end of a new signature, or nothing if that signature would be of no use. */
    private Optional<Instant> newEnd(Entry entry) {
        if (!entry.reading().isLasting()
                || !store.holds(entry)
                || store.retired().contains(entry.claim())) {
            return Optional.empty();
        }
        Instant now = scheduler.wallTime();
        Duration longest =
                parts.limits().lifetime().multipliedBy(entry.written().isPresent() ? 1 : 2);
        Instant end = Collections.min(List.of(
                parts.neededUntil(entry),
                now.plus(longest),
                parts.self().map(ValidIdentity::notAfter).orElse(now)));
        boolean helps = isUnclaimed(entry)
                || (!store.hasBetterCopy(entry)
                        && (store.hasLapsed(entry) || !end.isBefore(entry.end().plusMillis(1))));
        return helps && end.isAfter(now) && parts.mayWrite(entry.collection()) ? Optional.of(end) : Optional.empty();
    }

    void stop() {
        stopped = true;
        alarm.cancel();
    }
}
