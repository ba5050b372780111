package dev.grapevine.data;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.DataContent;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replaces obsolete entries by their serial numbers, publishes those numbers, and applies the ones that other members publish. */
final class Retirement {
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration SETTLING = Duration.ofSeconds(5);
    private static final int MOST_POSTPONEMENTS = 12;
    private static final int SCANS_OF_A_QUOTA = 10;
    private static final double CROWDED = 0.5;
    private static final int OVERWRITES_OF_A_SUMMARY = 5_000;

    /** An entry has at most about this many bytes beside its value. */
    private static final int OVERHEAD = 1_024;

    /** Other members have this many turns to sign the lapsed entries that only they can sign. */
    private static final int TURNS_OF_GRACE = 6;

    private final Logger log = LoggerFactory.getLogger(Retirement.class);
    private final ScopeParts parts;
    private final EntryStore store;
    private final Scheduler scheduler;
    private final ScopeSaver saver;
    private final Consumer<Entry> taker;
    private final BooleanSupplier isLevel;
    private final Duration turn;
    private final Alarm publishing;
    private final Alarm sweeping;
    private final Alarm settling;
    private final long begun;
    private List<DataContent> unpublished = List.of();
    private long ticket;
    private long tidied;
    private int writes;
    private int overwrites;

    /**
     * @param taker takes each signed summary
     * @param isLevel whether this member has all entries that it has heard of
     */
    Retirement(ScopeParts parts, ScopeSaver saver, Consumer<Entry> taker, BooleanSupplier isLevel) {
        this.parts = parts;
        this.store = parts.store();
        this.scheduler = parts.ports().scheduler();
        this.saver = saver;
        this.taker = taker;
        this.isLevel = isLevel;
        this.turn = SharedEntries.turn(parts.limits());
        this.publishing = new Alarm(scheduler);
        this.sweeping = new Alarm(scheduler);
        this.settling = new Alarm(scheduler);
        this.begun = scheduler.nanoTime();
        this.tidied = begun - SOON.toNanos();
    }

    /** Removes the lapsed entries that no longer count. */
    void removeLapsed() {
        Instant now = scheduler.wallTime();
        int foreign = 0;
        for (Entry entry : store.lapsed()) {
            if (!parts.neededUntil(entry).isAfter(now)) {
                store.retire(
                        entry,
                        mayDeclareObsolete(entry)
                                && (entry.claim().hasSerial()
                                        || entry.value(now).isPresent()));
            } else if (isAbandoned(entry, now)) {
                store.retire(entry, false);
                saver.rewrite();
                foreign += entry.reading().isInherited() ? 1 : 0;
            }
        }
        if (foreign > 0) {
            log.warn(
                    "Removing shared data of another organisation until one of its members signs it again: scope={} entries={}",
                    parts.scope(),
                    foreign);
        }
    }

    /** Only the writer declares a TTL over, so that one wrong clock cannot delete the values of all members. */
    private boolean mayDeclareObsolete(Entry entry) {
        return entry.written().isEmpty()
                || parts.isOfThisMember(entry)
                || !store.slotOf(entry.claim()).isInForce(entry);
    }

    /** If a value has lapsed while this member was off, its writer may have been off too, and gets a lifetime to return. */
    private boolean isAbandoned(Entry entry, Instant now) {
        Duration grace = turn.multipliedBy(TURNS_OF_GRACE);
        Duration uptime = entry.end().isBefore(parts.started()) ? parts.limits().lifetime() : grace;
        return parts.self().isPresent()
                && !parts.answersFor(entry)
                && (entry.written().isPresent() || !isObsolete(entry))
                && entry.end().plus(grace).isBefore(now)
                && scheduler.nanoTime() - begun > uptime.toNanos();
    }

    /** Removes what no longer counts, because another member's entry lacks room; at most once a second. */
    void tidy() {
        if (scheduler.nanoTime() - tidied >= SOON.toNanos()) {
            tidied = scheduler.nanoTime();
            store.expire(scheduler.wallTime());
            removeLapsed();
            sweep(this::isObsolete);
        }
    }

    /**
     * Retires the older half of the obsolete entries if room is getting short.
     *
     * @param isAwaited selects the entries that must stay, because they are being confirmed
     */
    void makeRoomFor(Statement statement, Predicate<Entry> isAwaited) {
        PkiId self = parts.ports().self().pkiId();
        int size = OVERHEAD + statement.value().map(ByteString::size).orElse(0);
        writes = (writes + 1) % Math.max(1, parts.limits().writerEntries() / SCANS_OF_A_QUOTA);
        boolean fits = store.get(statement.collection(), statement.key())
                .of(self)
                .filter(held -> held.written().map(ByteString::size).orElse(0) >= size - OVERHEAD)
                .isPresent();
        if (writes == 0 ? !store.isFilled(self, CROWDED, size) : fits || !store.isFilled(self, 1, size)) {
            return;
        }
        removeLapsed();
        publishSoon();
        Instant now = scheduler.wallTime();
        if (saver.hasFailed() || Version.isAhead(store.latestVersion(), now)) {
            // Some members would not learn of the retirement.
            return;
        }
        Instant othersBefore = store.exceedsScope(1, size, CROWDED) ? now.minus(Version.TOLERANCE) : Instant.MIN;
        List<Entry> obsolete = store.lasting().stream()
                .filter(entry -> entry.writer().equals(self) || entry.time().isBefore(othersBefore))
                .filter(entry -> entry.reading().hasDeletions() && isObsolete(entry) && !isAwaited.test(entry))
                .filter(entry -> mayDeclareObsolete(entry) && parts.mayWrite(entry.collection()))
                .sorted(Comparator.comparingLong(Entry::version))
                .toList();
        for (int place = 0;
                place < obsolete.size() && (place < obsolete.size() / 2 || store.isFilled(self, 1, size));
                place++) {
            store.retire(obsolete.get(place), true);
        }
    }

    private boolean isObsolete(Entry entry) {
        return store.slotOf(entry.claim()).isObsolete(entry, scheduler.wallTime());
    }

    /** Counts a write that is about to be stored. Readers skip some writes to a busy key, and only a summary closes the gaps in their numbers. */
    void writing(Entry entry) {
        if (entry.reading().hasDeletions()
                && !store.slotOf(entry.claim()).entries().isEmpty()) {
            overwrites = (overwrites + 1) % OVERWRITES_OF_A_SUMMARY;
            if (overwrites == 0) {
                publishSoon();
            }
        }
    }

    /** Publishes within a second, because other members hold entries that are retired here. */
    void publishSoon() {
        if (!publishing.isSet()) {
            publishing.set(SOON, () -> publish(Instant.MAX));
        }
    }

    /** Publishes the summaries that nobody has published during the last turn. */
    void publishInTurn() {
        publish(scheduler.wallTime().minus(turn));
    }

    private void publish(Instant recent) {
        Instant now = scheduler.wallTime();
        if (Version.isAhead(store.latestVersion(), now)) {
            // The others would remove a value, and refuse the write that has replaced it.
            return;
        }
        Instant soon = now.plus(turn.multipliedBy(2));
        List<DataContent> missing = store.retired().summaries().stream()
                .filter(summary -> parts.mayWrite(summary.getName()))
                .filter(summary -> store.get(summary.getName(), summary.getKey()).entries().stream()
                        .noneMatch(held -> held.time().isAfter(recent)
                                || (held.end().isAfter(soon)
                                        && held.claim().content().getValue().equals(summary.getValue()))))
                .toList();
        if (!unpublished.isEmpty()) {
            publishSoon();
        } else if (!missing.isEmpty()) {
            unpublished = missing;
            ticket = saver.flush();
            saved();
        }
    }

    /** Summaries wait for the disk, so that a crash cannot lose a write whose predecessor the others have removed. */
    void saved() {
        if (saver.hasSaved(ticket)) {
            List<DataContent> summaries = unpublished;
            unpublished = List.of();
            for (DataContent summary : summaries) {
                Statement statement = Statement.of(summary.getName(), summary.getKey(), summary.getValue());
                CompletableFuture<?> unused =
                        parts.writes().add(() -> parts.author().write(statement), taker);
            }
        }
    }

    /** A summary has arrived. Visible values stay for a moment, because the writes that replace them may be on their way. */
    void summaryArrived() {
        sweeping.setAtLatest(SOON, () -> sweep(this::isObsolete));
        if (!settling.isSet()) {
            settle(MOST_POSTPONEMENTS);
        }
    }

    private void settle(int postponements) {
        settling.set(SETTLING, () -> {
            if (postponements == 0 || isLevel.getAsBoolean()) {
                sweep(entry -> true);
            } else {
                settle(postponements - 1);
            }
        });
    }

    /** Removes the retired entries that meet a condition. */
    void sweep(Predicate<Entry> condition) {
        for (Entry entry : store.lasting()) {
            if (store.retired().contains(entry.claim()) && condition.test(entry)) {
                store.retire(entry, true);
            }
        }
    }

    void stop() {
        unpublished = List.of();
        publishing.cancel();
        sweeping.cancel();
        settling.cancel();
    }
}
