package dev.grapevine.data.repair;

import dev.grapevine.base.Shares;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Asks peers for the entries that they have named and this node lacks: one peer at a time, and the next peer that named an entry if the
 * first does not send it. An entry that no peer sends is forgotten; its holders name it again later.
 */
public final class Fetcher {
    private static final int NAMES_OF_A_QUESTION = 500;
    private static final int MOST_ASKED = 4 * NAMES_OF_A_QUESTION;
    private static final int MOST_WAITING = 20_000;
    private static final Duration PATIENCE = Duration.ofMillis(300);

    private final Scheduler scheduler;
    private final LongPredicate wanted;
    private final BiConsumer<PkiId, List<Long>> question;
    private final Runnable done;
    private final Runnable gaveUp;
    private final Alarm alarm;
    private final Map<Long, Wish> waiting = new LinkedHashMap<>();

    /** The share of the waiting entries that each naming peer has. */
    private final Shares<PkiId> places = new Shares<>(MOST_WAITING);

    private final Map<Long, Wish> asked = new LinkedHashMap<>();

    private static final class Wish {
        private PkiId from;
        private @Nullable PkiId next;
        private long askedAt;

        Wish(PkiId from) {
            this.from = from;
        }
    }

    /**
     * @param wanted whether we lack an entry and would take it
     * @param question sends one
     * @param done told whenever nothing is missing any more that was
     * @param gaveUp told whenever a wanted entry is forgotten
     */
    public Fetcher(
            Scheduler scheduler,
            LongPredicate wanted,
            BiConsumer<PkiId, List<Long>> question,
            Runnable done,
            Runnable gaveUp) {
        this.scheduler = scheduler;
        this.wanted = wanted;
        this.question = question;
        this.done = done;
        this.gaveUp = gaveUp;
        this.alarm = new Alarm(scheduler);
    }

    /** A peer has named entries that it has. */
    public void heard(PkiId peer, List<Long> names) {
        for (long name : names) {
            Wish known = waiting.getOrDefault(name, asked.get(name));
            if (known != null) {
                known.next = known.from.equals(peer) ? known.next : peer;
            } else if (!places.hasRoomFor(peer)) {
                forget(name);
            } else if (wanted.test(name)) {
                await(name, new Wish(peer));
            }
        }
        ask();
    }

    private void forget(long name) {
        if (wanted.test(name)) {
            gaveUp.run();
        }
    }

    private void await(long name, Wish wish) {
        waiting.put(name, wish);
        places.enter(wish.from);
    }

    /** Entries have come, or will never be taken. */
    public void settled(Iterable<Long> names) {
        if (isIdle()) {
            return;
        }
        names.forEach(name -> {
            Wish gone = waiting.remove(name);
            if (gone != null) {
                places.leave(gone.from);
            }
            if (asked.remove(name) != null || gone != null) {
                forget(name);
            }
        });
        ask();
        if (isIdle()) {
            done.run();
        }
    }

    /** Whether nothing is missing that others have named. */
    public boolean isIdle() {
        return waiting.isEmpty() && asked.isEmpty();
    }

    private void ask() {
        Map<PkiId, List<Long>> questions = new HashMap<>();
        Iterator<Map.Entry<Long, Wish>> next = waiting.entrySet().iterator();
        while (asked.size() < MOST_ASKED && next.hasNext()) {
            Map.Entry<Long, Wish> each = next.next();
            next.remove();
            places.leave(each.getValue().from);
            each.getValue().askedAt = scheduler.nanoTime();
            asked.put(each.getKey(), each.getValue());
            questions
                    .computeIfAbsent(each.getValue().from, peer -> new ArrayList<>())
                    .add(each.getKey());
        }
        questions.forEach((peer, names) -> {
            for (int from = 0; from < names.size(); from += NAMES_OF_A_QUESTION) {
                question.accept(peer, names.subList(from, Math.min(names.size(), from + NAMES_OF_A_QUESTION)));
            }
        });
        if (!asked.isEmpty() && !alarm.isSet()) {
            alarm.set(PATIENCE, this::askOthers);
        }
    }

    private void askOthers() {
        long late = scheduler.nanoTime() - PATIENCE.toNanos();
        Iterator<Map.Entry<Long, Wish>> oldest = asked.entrySet().iterator();
        while (oldest.hasNext()) {
            Map.Entry<Long, Wish> each = oldest.next();
            Wish wish = each.getValue();
            if (wish.askedAt - late > 0) {
                break;
            }
            oldest.remove();
            if (wish.next != null) {
                wish.from = wish.next;
                wish.next = null;
                await(each.getKey(), wish);
            } else {
                forget(each.getKey());
            }
        }
        ask();
    }

    public void stop() {
        alarm.cancel();
        waiting.clear();
        asked.clear();
    }
}
