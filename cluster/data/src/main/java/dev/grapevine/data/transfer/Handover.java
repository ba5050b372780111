package dev.grapevine.data.transfer;

import dev.grapevine.data.DataPorts;
import dev.grapevine.data.Entry;
import dev.grapevine.data.Scope;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.DataNames;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.time.Alarm;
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
 * <p>{@code close()} also repeats a group's handover that failed when the member ceased to match. The group hears a
 * former member for only ten seconds, so a later attempt fails and logs the warning again. {@code renew()} hands the
 * data over too, but logs no warning, because the member keeps its disk.
 *
 * <p>If a member has left a group without a handover, its entries of that group spread only once it matches the
 * group's condition again.
 */
public final class Handover {
    public static final Duration LONGEST = Duration.ofSeconds(5);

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
    private final long begun;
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
        this.begun = ports.scheduler().nanoTime();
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

    /** Adds an entry that this member has signed since the start. */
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
        } else if (message.getStored() || ports.peers().isEarlierRelease(from)) {
            message.getNamesList().forEach(open::remove);
            message.getNamesList().forEach(asked::remove);
            if (asked.isEmpty()) {
                alarm.set(Duration.ZERO, this::ask);
            }
        }
    }

    private void ask() {
        open.removeIf(name -> !isOffered.test(name));
        List<PkiId> receivers = receivers();
        if (open.isEmpty() || receivers.isEmpty() || ports.scheduler().nanoTime() - begun >= LONGEST.toNanos()) {
            stop();
            return;
        }
        List<Long> names = open.stream().limit(NAMES_AT_ONCE).toList();
        // Entries that nobody takes move to the end, so that they do not hold up the others.
        names.forEach(open::remove);
        open.addAll(names);
        asked.clear();
        asked.addAll(names);
        Extension request = Extension.newBuilder()
                .setDataNames(DataNames.newBuilder()
                        .setScope(scope.name())
                        .addAllNames(names)
                        .setAsking(true)
                        .setLeaving(true))
                .build();
        receivers.forEach(peer -> ports.peers().send(request, peer));
        alarm.set(PAUSE, this::ask);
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
        alarm.cancel();
        if (warns && !result.isDone() && !open.isEmpty()) {
            log.warn(
                    "Shared data was not handed over, because no member that stays has confirmed it: scope={} entries={}",
                    scope,
                    open.size());
        }
        result.complete(open.size());
    }

    /** Ends the handover of a member that stays after all. */
    public void cancel() {
        open.clear();
        stop();
    }
}
