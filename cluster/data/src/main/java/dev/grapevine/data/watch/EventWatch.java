package dev.grapevine.data.watch;

import dev.grapevine.data.Entry;
import dev.grapevine.data.Slot;
import dev.grapevine.proto.PkiId;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reports each unexpired event once, also if a new store receives it again. */
public final class EventWatch extends CollectionWatch {
    private record Id(String key, PkiId writer, long version) {
        static Id of(Entry entry) {
            return new Id(entry.key(), entry.writer(), entry.version());
        }
    }

    private final boolean replays;
    private final Consumer<Entry> listener;

    /** The events of previous stores that the current one has not received yet, with their expiry. */
    private final Map<Id, Instant> known = new HashMap<>();

    /** @param replays whether the listener first gets the events that have already arrived */
    public EventWatch(String collection, boolean replays, Consumer<Entry> listener) {
        super(collection);
        this.replays = replays;
        this.listener = listener;
    }

    @Override
    protected void attached(Map<String, Slot> earlier, boolean isFirst) {
        entries(earlier).forEach(entry -> known.put(Id.of(entry), entry.until()));
        known.values().removeIf(now()::isAfter);
        if (replays || !isFirst) {
            entries(slots()).sorted(Comparator.comparingLong(Entry::version)).forEach(this::report);
        }
    }

    private static Stream<Entry> entries(Map<String, Slot> slots) {
        return slots.values().stream().flatMap(slot -> slot.entries().stream());
    }

    @Override
    protected void changed(String key, Slot before, Slot after) {
        after.entries().stream()
                .filter(entry -> before.entries().stream().noneMatch(entry::repeats))
                .forEach(this::report);
    }

    private void report(Entry entry) {
        if (known.remove(Id.of(entry)) == null && entry.value(now()).isPresent()) {
            listener.accept(entry);
        }
    }
}
