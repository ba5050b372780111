package dev.grapevine.data;

import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Indexes this member's events in a store by their versions, including those that have come back from an earlier run. */
final class OwnEvents implements EntryStore.Listener {
    private final Predicate<Entry> isOfThisMember;
    private final Map<String, NavigableMap<Long, Entry>> collections = new HashMap<>();

    OwnEvents(Predicate<Entry> isOfThisMember) {
        this.isOfThisMember = isOfThisMember;
    }

    @Override
    public void changed(String collection, String key, Slot before, Slot after) {
        if (Reading.of(collection) == Reading.EVENT) {
            NavigableMap<Long, Entry> events = collections.computeIfAbsent(collection, first -> new TreeMap<>());
            before.entries().forEach(event -> events.remove(event.version(), event));
            List<Entry> own = after.entries().stream().filter(isOfThisMember).toList();
            own.forEach(event -> events.put(event.version(), event));
            if (events.isEmpty()) {
                collections.remove(collection);
            }
        }
    }

    /** Returns the version that a new event follows, or 0. Listeners must not wait for an event that has expired, or that the new one replaces. */
    long predecessorOf(Statement statement, long version, Instant now) {
        NavigableMap<Long, Entry> events =
                collections.getOrDefault(statement.collection(), Collections.emptyNavigableMap());
        for (Entry event : events.headMap(version, false).descendingMap().values()) {
            if (!event.key().equals(statement.key()) && event.value(now).isPresent()) {
                return event.version();
            }
        }
        return 0;
    }
}
