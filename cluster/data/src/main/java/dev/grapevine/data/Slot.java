package dev.grapevine.data;

import dev.grapevine.proto.PkiId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * All that is said under one key, each writer's last word. Immutable.
 *
 * @param entries the latest version first; of equal versions that of the larger writer
 */
public record Slot(List<Entry> entries) {
    static final Slot EMPTY = new Slot(List.of());

    private static final Comparator<Entry> LATEST_FIRST = Comparator.comparingLong(Entry::version)
            .thenComparing(Entry::writer)
            .reversed();

    public Optional<Entry> latest() {
        return entries.stream().findFirst();
    }

    public Optional<Entry> of(PkiId writer) {
        return entries.stream().filter(entry -> entry.writer().equals(writer)).findFirst();
    }

    /** The same with an entry in place of what its writer said before. */
    Slot with(Entry entry) {
        List<Entry> more = new ArrayList<>(without(entry.writer()).entries);
        more.add(entry);
        more.sort(LATEST_FIRST);
        return new Slot(List.copyOf(more));
    }

    Slot without(PkiId writer) {
        return new Slot(
                entries.stream().filter(entry -> !entry.writer().equals(writer)).toList());
    }

    /** Returns the latest version, or 0 if there is no entry. */
    long version() {
        return latest().map(Entry::version).orElse(0L);
    }
}
