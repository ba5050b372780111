package dev.grapevine.data;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The ways to read what all writers say under a key. A collection is read in one way only, which is part of its name. */
public enum Reading {
    /** The value that was written last, by whomever. */
    MAP {
        @Override
        boolean isInForce(Entry entry, Slot slot) {
            return slot.latest().filter(entry::equals).isPresent();
        }
    },

    /** A value of each writer, which nobody else can write. */
    OWN {
        @Override
        boolean isInherited() {
            return false;
        }
    },

    /** Elements that are there or not; see {@link SetRule}. */
    SET {
        @Override
        boolean isInForce(Entry entry, Slot slot) {
            return inForce(slot).anyMatch(entry::equals);
        }
    },

    /** The sum of a number of each writer. */
    COUNTER,

    /** Something that has happened: told once, and forgotten after its time to live. */
    EVENT {
        @Override
        boolean hidesOlder() {
            return false;
        }

        @Override
        boolean isInherited() {
            return false;
        }
    };

    private static final String END = "/";

    /** The name of a collection that is read in this way. */
    public String collection(String name) {
        return prefix() + name;
    }

    private String prefix() {
        return name().toLowerCase(Locale.ROOT) + END;
    }

    /** How a collection is read; one of a kind that we do not know, each writer for himself. */
    static Reading of(String collection) {
        return Stream.of(values())
                .filter(reading -> collection.startsWith(reading.prefix()))
                .findFirst()
                .orElse(OWN);
    }

    /** Whether anybody sees an entry still. If not, because another has said something else, its writer lets it end. */
    boolean isInForce(Entry entry, Slot slot) {
        return true;
    }

    /** Whether another peer takes over what a peer has said that is gone. */
    boolean isInherited() {
        return true;
    }

    /** Whether a deletion must outlive the values that it deletes. */
    boolean hidesOlder() {
        return true;
    }

    /** The value of a map's key; empty if it has none. */
    public static Optional<ByteString> latest(Slot slot, Instant now) {
        return slot.latest().flatMap(entry -> entry.value(now));
    }

    /** The statements under a key that nobody has answered: more than one entry if several spoke at the same time. */
    static Stream<Entry> inForce(Slot slot) {
        return slot.entries().stream()
                .filter(entry -> slot.entries().stream()
                        .noneMatch(other -> other != entry && other.overruled().contains(entry)));
    }
}
