package dev.grapevine.data;

import com.google.common.collect.Lists;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.DataNames;
import dev.grapevine.proto.extension.Extension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the members that stay in a scope to store every entry of a member that leaves it. That includes other writers'
 * entries, because their writers may have left on the strength of this member's receipt. It runs on the event loop.
 *
 * <p>The first request names all entries, so one round trip settles those that the others have. The handover of the rest
 * goes on for as long as receipts arrive. A group's handover that has left entries is repeated when a member comes, and by
 * {@code close()}. {@code renew()} hands the data over too, but logs no warning, because the member keeps its disk.
 */
public final class Handover {
    /** A handover ends after this time without a receipt. */
    public static final Duration SILENCE = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** A receiver remembers this many requests of one member. */
    public static final int NAMES_AT_ONCE = 2_000;

    private static final int RECEIVERS_AT_ONCE = 3;

    private final Logger log = LoggerFactory.getLogger(Handover.class);
    private final Scope scope;
    private final DataPorts ports;
    private final LongPredicate isOffered;
    private final boolean warns;
    private final Alarm alarm;
    private long lastReceipt;
    private boolean hasAskedForAll;
    private boolean hasFailed;
    private final CompletableFuture<Integer> result = new CompletableFuture<>();

    /** The names without a receipt, in the order in which they are asked for. */
    private final Set<Long> open = new LinkedHashSet<>();

    private final Set<Long> asked = new HashSet<>();
    private final Set<PkiId> leaving = new HashSet<>();

    /**
     * @param isOffered whether this member still has an entry, and may pass it on
     * @param warns whether to log the entries that are left
     */
    public Handover(Scope scope, DataPorts ports, LongPredicate isOffered, boolean warns) {
        this.scope = scope;
        this.ports = ports;
        this.isOffered = isOffered;
        this.warns = warns;
        this.alarm = new Alarm(ports.scheduler());
        this.lastReceipt = ports.scheduler().nanoTime();
    }

    /** Begins with this member's own writes, which others are most likely to lack. */
    public void start(List<Entry> entries) {
        entries.stream()
                .sorted(Comparator.comparing(
                        entry -> !entry.writer().equals(ports.self().pkiId())))
                .forEach(this::add);
        ask();
    }

    /** Completes on the loop with the number of entries that no staying member has confirmed. */
    public CompletableFuture<Integer> result() {
        return result;
    }

    /** Adds an entry that this member has signed or loaded since the start. */
    public void add(Entry entry) {
        if (!result.isDone()) {
            open.add(entry.name());
        }
    }

    public void heard(DataNames message, PkiId from) {
        if (result.isDone()) {
            return;
        }
        if (message.getLeaving()) {
            leaving.add(from);
        } else if (message.getStored()) {
            int before = open.size();
            message.getNamesList().forEach(open::remove);
            lastReceipt = open.size() < before ? ports.scheduler().nanoTime() : lastReceipt;
            message.getNamesList().forEach(asked::remove);
            if (asked.isEmpty()) {
                alarm.set(Duration.ZERO, this::ask);
            }
        }
    }

    private void ask() {
        open.removeIf(name -> !isOffered.test(name));
        List<PkiId> receivers = receivers();
        boolean isLast = isLast();
        if (open.isEmpty() || isLast || ports.scheduler().nanoTime() - lastReceipt >= SILENCE.toNanos()) {
            end(isLast);
            return;
        }
        List<Long> names = open.stream()
                .limit(hasAskedForAll ? NAMES_AT_ONCE : open.size())
                .toList();
        hasAskedForAll = true;
        // Entries that nobody takes move to the end, so that they do not hold up the others.
        names.forEach(open::remove);
        open.addAll(names);
        asked.clear();
        asked.addAll(names);
        for (List<Long> part : Lists.partition(names, NAMES_AT_ONCE)) {
            Extension request = Extension.newBuilder()
                    .setDataNames(DataNames.newBuilder()
                            .setScope(scope.name())
                            .addAllNames(part)
                            .setAsking(true)
                            .setLeaving(true))
                    .build();
            receivers.forEach(peer -> ports.peers().send(request, peer));
        }
        alarm.set(PAUSE, this::ask);
    }

    /** A member that closes right after its start has met nobody yet, so it waits for the members that it misses. */
    private boolean isLast() {
        return leaving.containsAll(ports.peers().in(scope)) && !ports.peers().hasLostMembers();
    }

    /** Prefers the neighbours, which have links, and varies them, because some may be silent. */
    private List<PkiId> receivers() {
        List<PkiId> staying = new ArrayList<>(ports.peers().neighbours(scope));
        staying.removeAll(leaving);
        if (staying.isEmpty()) {
            staying.addAll(ports.peers().in(scope));
            staying.removeAll(leaving);
        }
        Collections.rotate(staying, ports.scheduler().random().nextInt(Math.max(1, staying.size())));
        return staying.stream().limit(RECEIVERS_AT_ONCE).toList();
    }

    /** Ends the handover, and reports what is left. */
    public void stop() {
        if (!result.isDone()) {
            end(isLast());
        }
    }

    private void end(boolean isLast) {
        alarm.cancel();
        hasFailed = !open.isEmpty() && !isLast;
        if (warns && !open.isEmpty()) {
            log.warn(
                    "Shared data was not handed over, because no member that stays has confirmed it: scope={} entries={}",
                    scope,
                    open.size());
        }
        result.complete(open.size());
    }

    /** Whether entries are left although another member may stay. The last member of a scope has nobody to hand them to. */
    public boolean hasFailed() {
        return hasFailed;
    }

    /** Ends the handover of a member that stays after all. */
    public void cancel() {
        open.clear();
        stop();
    }
}
