package dev.grapevine.data;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The versions that a peer had seen under a key when it wrote there: the latest version of each writer, by the first eight bytes of the
 * writer's PKI-ID. They tell an entry that follows another one from a concurrent entry.
 */
public record VersionVector(Map<Long, Long> versions) {
    static final VersionVector NOTHING = new VersionVector(Map.of());

    /** More writers than these say nothing about one element of a set. */
    private static final int MOST = 1_000;

    static boolean isWellFormed(List<Long> numbers) {
        return numbers.size() % 2 == 0 && numbers.size() <= 2 * MOST;
    }

    static VersionVector of(List<Long> numbers) {
        Map<Long, Long> versions = new TreeMap<>();
        for (int place = 0; place < numbers.size(); place += 2) {
            versions.put(numbers.get(place), numbers.get(place + 1));
        }
        return new VersionVector(versions);
    }

    /** The versions of all entries under a key, and the versions that their writers had seen. */
    static VersionVector by(Slot slot) {
        Map<Long, Long> versions = new TreeMap<>();
        for (Entry entry : slot.entries()) {
            versions.merge(entry.origin(), entry.version(), Math::max);
            entry.overruled().versions.forEach((writer, version) -> versions.merge(writer, version, Math::max));
        }
        // Every certificate adds a writer. The writes of the oldest ones have long been retired.
        while (versions.size() > MOST) {
            versions.values().remove(Collections.min(versions.values()));
        }
        return new VersionVector(versions);
    }

    boolean contains(UnverifiedEntry claim) {
        return versions.getOrDefault(claim.origin(), Long.MIN_VALUE)
                >= claim.content().getVersion();
    }

    /** Writer, version, writer, version. */
    List<Long> toNumbers() {
        List<Long> numbers = new ArrayList<>();
        versions.forEach((writer, version) -> {
            numbers.add(writer);
            numbers.add(version);
        });
        return numbers;
    }
}
