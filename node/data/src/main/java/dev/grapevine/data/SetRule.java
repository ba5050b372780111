package dev.grapevine.data;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.time.Instant;

/**
 * Resolves a concurrent addition and removal of a set's element. A change replaces the changes that its writer had
 * already seen.
 */
@PublicApi
public enum SetRule {
    /** An addition beats a concurrent removal. */
    ADDITION_WINS {
        @Override
        public boolean contains(Slot slot, Instant now) {
            return Reading.inForce(slot).anyMatch(word -> word.value(now).isPresent());
        }
    },

    /** A removal beats a concurrent addition. */
    REMOVAL_WINS {
        @Override
        public boolean contains(Slot slot, Instant now) {
            return !slot.entries().isEmpty()
                    && Reading.inForce(slot).allMatch(word -> word.value(now).isPresent());
        }
    },

    /** The later change wins, by the writers' clocks. */
    LATEST_WINS {
        @Override
        public boolean contains(Slot slot, Instant now) {
            return Reading.latest(slot, now).isPresent();
        }
    },

    /** The writer that has seen more changes wins. */
    MOST_CHANGES(Long.MAX_VALUE),

    /** An element can be added once and removed once, and never returns. */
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
    @Internal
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
    @Internal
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
