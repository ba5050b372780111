package dev.grapevine.data;

import com.google.protobuf.ByteString;
import java.time.Instant;

/** Decides about an element that some have added and others removed at the same time. Whoever knows of the other's word overrules it. */
public enum SetRule {
    /** It is there. */
    ADDITION_WINS {
        @Override
        public boolean contains(Slot slot, Instant now) {
            return Reading.inForce(slot).anyMatch(word -> word.value(now).isPresent());
        }
    },

    /** It is not there. */
    REMOVAL_WINS {
        @Override
        public boolean contains(Slot slot, Instant now) {
            return !slot.entries().isEmpty()
                    && Reading.inForce(slot).allMatch(word -> word.value(now).isPresent());
        }
    },

    /** The later operation counts, by the writers' clocks. */
    LATEST_WINS {
        @Override
        public boolean contains(Slot slot, Instant now) {
            return Reading.latest(slot, now).isPresent();
        }
    },

    /** Whoever knows of more changes is right. */
    MOST_CHANGES(Long.MAX_VALUE),

    /** It is not there, and never will be again: an element is added once and removed once. */
    ONCE(2),

    /** Nothing is ever removed. */
    GROWING(1);

    /** How often an element may change, where the changes are counted: it is there after an odd number. 0: they are not. */
    private final long mostChanges;

    SetRule() {
        this(0);
    }

    SetRule(long mostChanges) {
        this.mostChanges = mostChanges;
    }

    /** Whether an element is in the set, of which this was said. */
    public boolean contains(Slot slot, Instant now) {
        return isThere(changes(slot));
    }

    private static boolean isThere(long changes) {
        return changes % 2 == 1;
    }

    private static long changes(Slot slot) {
        return slot.entries().stream()
                .mapToLong(entry -> CounterShares.number(entry.written()))
                .max()
                .orElse(0);
    }

    /**
     * A word about an element, as an answer to what was said about it.
     *
     * @throws IllegalArgumentException if the rule forbids it, saying why
     */
    public Statement word(boolean added, String collection, String element, Slot said) {
        if (mostChanges == 0) {
            return (added
                            ? Statement.of(collection, element, ByteString.EMPTY)
                            : Statement.deletion(collection, element))
                    .answering(said);
        }
        long before = changes(said);
        if (isThere(before) != added && before == mostChanges) {
            throw new IllegalArgumentException("an element of a " + this + " set may change at most " + mostChanges
                    + " times, so " + element + " is unchanged");
        }
        long changes = isThere(before) == added ? before : before + 1;
        return Statement.of(collection, element, CounterShares.bytes(changes)).answering(said);
    }
}
