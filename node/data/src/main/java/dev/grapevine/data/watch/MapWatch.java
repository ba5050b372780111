package dev.grapevine.data.watch;

import dev.grapevine.data.Entry;
import dev.grapevine.data.Slot;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Reports a map's current values, and then its writes, deletions and expiries. */
public final class MapWatch extends CollectionWatch {
    private final Consumer<StateChange<Entry>> listener;
    private final Map<String, Entry> reported = new HashMap<>();

    /** The keys whose latest entry has a TTL, including the expired ones. */
    private final NavigableMap<Instant, Set<String>> deadlines = new TreeMap<>();

    private Instant time = Instant.MIN;

    public MapWatch(String collection, Consumer<StateChange<Entry>> listener) {
        super(collection);
        this.listener = listener;
    }

    @Override
    protected void attached(Map<String, Slot> earlier, boolean isFirst) {
        time = now();
        deadlines.clear();
        slots().forEach(this::addDeadline);
        List.copyOf(reported.keySet()).forEach(this::refresh);
        slots().keySet().forEach(this::refresh);
        advance();
    }

    @Override
    protected void changed(String key, Slot before, Slot after) {
        before.latest()
                .ifPresent(old -> deadlines.computeIfPresent(old.until(), (until, keys) -> {
                    keys.remove(key);
                    return keys.isEmpty() ? null : keys;
                }));
        addDeadline(key, after);
        if (!reported.containsKey(key)) {
            // A deletion is reported even if the key did not exist.
            after.latest()
                    .filter(entry -> entry.written().isEmpty()
                            && before.entries().stream().noneMatch(entry::repeats))
                    .ifPresent(tombstone -> listener.accept(new StateChange<>(key, false, false, tombstone)));
        }
        advance();
        refresh(key);
    }

    private void addDeadline(String key, Slot slot) {
        slot.latest()
                .map(Entry::until)
                .filter(until -> until.isBefore(Instant.MAX))
                .ifPresent(until -> deadlines
                        .computeIfAbsent(until, first -> new TreeSet<>())
                        .add(key));
    }

    private void advance() {
        Instant last = time;
        time = now();
        Map<Instant, Set<String>> crossed = last.isBefore(time)
                ? deadlines.subMap(last, false, time, true)
                : deadlines.subMap(time, false, last, true);
        crossed.values().forEach(keys -> keys.forEach(this::refresh));
        if (!deadlines.isEmpty()) {
            checkAt(Objects.requireNonNullElse(deadlines.higherKey(time), Instant.MAX), this::advance);
        }
    }

    private void refresh(String key) {
        Optional<Entry> latest = slot(key).latest();
        if (latest.isPresent() && latest.get().value(time).isPresent()) {
            Entry known = reported.put(key, latest.get());
            if (known == null || !known.repeats(latest.get())) {
                listener.accept(new StateChange<>(key, known != null, true, latest.get()));
            }
        } else {
            Entry known = reported.remove(key);
            if (known != null) {
                listener.accept(new StateChange<>(key, true, false, latest.orElse(known)));
            }
        }
    }
}
