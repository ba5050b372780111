package dev.grapevine.data;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Orders the entries of a key for sending, so that a receiver never shows a value that its source knows to be deleted or
 * replaced. Messages can be lost or overtaken, so an entry travels in one message with those that must precede it.
 */
record Precedence(EntryStore store) {
    /** Whether a member may get an entry, which it may not while one that hides it has lapsed. */
    boolean isOffered(long name) {
        return !leadingTo(name).isEmpty();
    }

    /** Returns the entries that must precede an entry, and then the entry. The list is empty if it is not offered. */
    List<Entry> leadingTo(long name) {
        Entry entry = store.find(name);
        if (entry == null) {
            return List.of();
        }
        List<Entry> before = before(entry);
        return before.stream().anyMatch(store::hasLapsed)
                ? List.of()
                : Stream.concat(before.stream(), Stream.of(entry)).toList();
    }

    /** Whether an entry may be pushed without any other. */
    boolean standsAlone(Entry entry) {
        return before(entry).isEmpty();
    }

    private List<Entry> before(Entry entry) {
        Slot slot = store.slotOf(entry.claim());
        if (slot.entries().size() == 1 || entry.written().isEmpty()) {
            return List.of();
        }
        if (entry.reading() != Reading.SET) {
            return slot.entries().stream()
                    .filter(other -> entry.reading().hides(other, entry))
                    .limit(1)
                    .toList();
        }
        // Only readers know a set's rule, so everything goes first that beats the addition under any rule.
        return slot.entries().stream()
                .filter(other -> Reading.SET.hides(other, entry)
                        || (rank(other) > rank(entry) && !store.hasLapsed(other) && slot.isInForce(other)))
                .sorted(Comparator.comparingLong(Precedence::rank).reversed())
                .toList();
    }

    /** Returns the number of changes that an entry of a set has counted, or the maximum for a plain removal. */
    private static long rank(Entry entry) {
        return entry.written().isEmpty() ? Long.MAX_VALUE : CounterShares.number(entry.written());
    }
}
