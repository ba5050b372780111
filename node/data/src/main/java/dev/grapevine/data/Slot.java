package dev.grapevine.data;

import dev.grapevine.proto.PkiId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All that is said under one key, each writer's last word. Immutable.
 *
 * @param entries the latest version first; of equal versions that of the larger origin, and of its copies the last one made
 */
public record Slot(List<Entry> entries) {
    public static final Slot EMPTY = new Slot(List.of());

    static final Comparator<Entry> LATEST_FIRST = Comparator.comparingLong(Entry::version)
            .thenComparing(Entry::origin, Long::compareUnsigned)
            .thenComparingInt(entry -> entry.claim().content().getHandovers())
            .thenComparing(Entry::writer)
            .reversed();

    public Optional<Entry> latest() {
        return entries.stream().findFirst();
    }

    public Optional<Entry> of(PkiId writer) {
        return entries.stream().filter(entry -> entry.writer().equals(writer)).findFirst();
    }

    /** Returns the latest entry of each member, whichever of its certificates has signed it. */
    public List<Entry> latestOfEachMember() {
        Map<String, Entry> latest = new LinkedHashMap<>();
        entries.forEach(entry -> latest.putIfAbsent(entry.member(), entry));
        return List.copyOf(latest.values());
    }

    /** Returns the latest entry of the member that has, or had, a certificate. */
    public Optional<Entry> ofMember(PkiId certificate) {
        return of(certificate)
                .flatMap(known -> entries.stream()
                        .filter(entry -> entry.member().equals(known.member()))
                        .findFirst());
    }

    /** Whether no other write hides an entry. */
    boolean isInForce(Entry entry) {
        for (Entry other : entries) {
            if (entry.reading().hides(other, entry)) {
                return false;
            }
        }
        return true;
    }

    /** Whether readers would see the same without an entry and the entries that it hides. */
    boolean isObsolete(Entry entry, Instant now) {
        return !isInForce(entry)
                || (entry.value(now).isEmpty()
                        && entries.stream().noneMatch(other -> other.value(now).isPresent() && isInForce(other)));
    }

    List<Entry> replacedBy(UnverifiedEntry claim) {
        return entries.isEmpty()
                ? entries
                : entries.stream().filter(held -> claim.replaces(held.claim())).toList();
    }

    Slot with(Entry entry) {
        List<Entry> more = new ArrayList<>(entries);
        more.add(entry);
        more.sort(LATEST_FIRST);
        return new Slot(List.copyOf(more));
    }

    Slot without(List<Entry> gone) {
        return gone.isEmpty()
                ? this
                : new Slot(
                        entries.stream().filter(entry -> !gone.contains(entry)).toList());
    }

    /** Returns the latest version, or 0 if there is no entry. */
    long version() {
        return latest().map(Entry::version).orElse(0L);
    }
}
