package dev.grapevine.data;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The ways to read what all writers say under a key. A collection is read in one way only, which is part of its name. */
public enum Reading {
    /** The value that was written last, by whomever. */
    MAP,

    /** A value of each writer, which nobody else can write. */
    OWN,

    /** Elements that are there or not; see {@link SetRule}. */
    SET,

    /** The sum of a number of each writer. */
    COUNTER,

    /** Something that has happened: told once, and forgotten after its time to live. */
    EVENT,

    /** The summaries of {@link RetiredWrites}, which no application reads. */
    RETIRED;

    private static final List<Reading> ALL = List.of(values());

    private final String prefix = name().toLowerCase(Locale.ROOT) + "/";

    /** The name of a collection that is read in this way. */
    public String collection(String name) {
        return prefix + name;
    }

    /** How a collection is read; one of a kind that we do not know, each writer for himself. */
    static Reading of(String collection) {
        for (Reading reading : ALL) {
            if (collection.startsWith(reading.prefix)) {
                return reading;
            }
        }
        return OWN;
    }

    /** Whether one entry makes another under the same key invisible. Copies of one write do not hide each other. */
    boolean hides(Entry one, Entry other) {
        boolean isLater = one.version() == other.version()
                ? Long.compareUnsigned(one.origin(), other.origin()) > 0
                : one.version() > other.version();
        return isLater
                && switch (this) {
                    case MAP, COUNTER, EVENT -> true;
                    case SET -> one.overruled().contains(other.claim());
                    case OWN -> one.member().equals(other.member());
                    case RETIRED -> false;
                };
    }

    /** Whether any member may sign an entry again. */
    boolean isInherited() {
        return hasDeletions() || this == COUNTER;
    }

    /** Whether keys can be deleted, so that writes need serial numbers. */
    boolean hasDeletions() {
        return this == MAP || this == SET;
    }

    /** Whether entries are stored on disk, and outlast their signatures. */
    boolean isLasting() {
        return this != EVENT && this != RETIRED;
    }

    /** The value of a map's key; empty if it has none. */
    public static Optional<ByteString> latest(Slot slot, Instant now) {
        return slot.latest().flatMap(entry -> entry.value(now));
    }

    /** The statements under a key that nobody has answered: more than one entry if several spoke at the same time. */
    static Stream<Entry> inForce(Slot slot) {
        return slot.entries().stream().filter(slot::isInForce);
    }
}
