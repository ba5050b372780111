package dev.grapevine.data;

import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The entries of one scope. Changed on the loop only; what is public may be read from any thread.
 *
 * <p>An entry <em>lapses</em> when its signature ends, has too late an end, or its certificate is revoked. It is then still read and saved, but it is not
 * offered to other members until somebody has signed it again.
 */
public final class EntryStore {
    static final String WRITER_FULL = "writer-share-full";

    /** Told on the loop of each change of what is said under a key. */
    @FunctionalInterface
    public interface Listener {
        void changed(String collection, String key, Slot before, Slot after);
    }

    private static final double RESERVE = 1.1;

    private static final Comparator<Entry> BY_END =
            Comparator.comparing(Entry::end).thenComparingLong(Entry::name);

    private final DataLimits limits;
    private final Map<String, Map<String, Slot>> collections = new ConcurrentHashMap<>();
    private final Map<Long, Entry> byName = new HashMap<>();
    private final TreeSet<Entry> byEnd = new TreeSet<>(BY_END);
    private final Map<PkiId, Share> shares = new HashMap<>();
    private final List<Listener> listeners = new ArrayList<>();
    private final Map<Long, Entry> lapsed = new LinkedHashMap<>();
    private final RetiredWrites retired;

    /** The further copies of writes that have passed to another certificate. They leave when they lapse. */
    private int copies;

    private long copiedBytes;
    private long latestVersion;
    private long bytes;
    private long @Nullable [] names;

    /** The names of one writer's entries, and the room that these take up. */
    private static final class Share {
        private final NavigableSet<Long> names = new TreeSet<>(Long::compareUnsigned);
        private long bytes;
        private int inherited;
        private long inheritedBytes;
    }

    EntryStore(DataLimits limits, WriteRules rules) {
        this.limits = limits;
        this.retired = new RetiredWrites(rules, limits);
    }

    RetiredWrites retired() {
        return retired;
    }

    /** The largest version that a map or set has held. Only their writes retire others. */
    long latestVersion() {
        return latestVersion;
    }

    Slot slotOf(UnverifiedEntry claim) {
        return get(claim.content().getName(), claim.content().getKey());
    }

    /** All that is said under a key. */
    public Slot get(String collection, String key) {
        return all(collection).getOrDefault(key, Slot.EMPTY);
    }

    public Map<String, Slot> all(String collection) {
        return Collections.unmodifiableMap(collections.getOrDefault(collection, Map.of()));
    }

    /** Has a listener told of changes; on the loop. */
    public void addListener(Listener listener) {
        listeners.add(listener);
    }

    /** Nothing happens if it is not there. */
    public void removeListener(Listener listener) {
        listeners.remove(listener);
    }

    /** The entry of a name; null if it is not held, or has lapsed. */
    @Nullable
    Entry find(long name) {
        return byName.get(name);
    }

    /** The names of all entries that have not lapsed, in no order. The caller changes nothing. */
    long[] names() {
        if (names == null) {
            names = byName.keySet().stream().mapToLong(Long::longValue).toArray();
        }
        return names;
    }

    int size() {
        return byName.size() + lapsed.size();
    }

    long bytes() {
        return bytes;
    }

    /** Whether an entry is neither held, nor replaced, nor retired. */
    boolean isNews(UnverifiedEntry claim) {
        return !retired.contains(claim) && !isHeldOrReplaced(claim);
    }

    /** A lapsed signature does not keep out another one of the same write, even if it has the later end. */
    boolean isHeldOrReplaced(UnverifiedEntry claim) {
        return slotOf(claim).entries().stream()
                .anyMatch(held -> held.name() == claim.name()
                        || (held.claim().replaces(claim)
                                && !(hasLapsed(held)
                                        && held.version() == claim.content().getVersion()
                                        && held.origin() == claim.origin())));
    }

    /** Whether a writer's quota or the scope is filled to this fraction, or would be by one more entry. */
    boolean isFilled(PkiId writer, double fraction, int entryBytes) {
        return exceedsQuota(writer, fraction, entryBytes) || exceedsScope(1, entryBytes, fraction);
    }

    /** Whether one more entry would exceed a multiple of a writer's quota. */
    boolean exceedsQuota(PkiId writer, double tolerance, int entryBytes) {
        return exceeds(shares.getOrDefault(writer, new Share()), 1, entryBytes, tolerance);
    }

    /** Inherited entries do not use up the quota for new writes, but nobody holds more than twice the quota in all. */
    private boolean exceeds(Share share, int more, long moreBytes, double tolerance) {
        int entries = share.names.size() + more;
        long size = share.bytes + moreBytes;
        if (tolerance <= 1) {
            entries -= Math.min(share.inherited, limits.writerEntries());
            size -= Math.min(share.inheritedBytes, limits.writerBytes());
        }
        return entries > limits.writerEntries() * tolerance || size > limits.writerBytes() * tolerance;
    }

    boolean exceedsScope(int more, long moreBytes, double tolerance) {
        return size() - Math.min(copies, limits.entries()) + more > limits.entries() * tolerance
                || bytes - Math.min(copiedBytes, limits.bytes()) + moreBytes > limits.bytes() * tolerance;
    }

    /**
     * Why there is no room for an entry; empty if there is.
     *
     * @param tolerance by how many times its writer may exceed its share
     */
    Optional<Rejection> lackOfRoom(UnverifiedEntry claim, double tolerance) {
        Share share = shares.getOrDefault(claim.writer(), new Share());
        Slot slot = slotOf(claim);
        int more = 1;
        long moreBytes = claim.size();
        for (Entry replaced : slot.replacedBy(claim)) {
            if (replaced.writer().equals(claim.writer())) {
                more--;
                moreBytes -= replaced.size();
            }
        }
        // Summaries, deletions and copies lead to free room, so a full scope must still take them.
        boolean isSummary = claim.reading() == Reading.RETIRED;
        boolean frees = isSummary
                || slot.entries().stream()
                        .anyMatch(held -> hasLapsed(held)
                                || held.version() == claim.content().getVersion()
                                || !claim.content().hasValue());
        if (more <= 0 && moreBytes <= 0) {
            return Optional.empty();
        }
        if (exceeds(share, more, moreBytes, isSummary ? tolerance * RESERVE : tolerance)) {
            return Optional.of(new Rejection(
                    WRITER_FULL,
                    "quota exceeded: a writer may have " + limits.writerEntries() + " entries and "
                            + limits.writerBytes() + " bytes in a scope; delete entries, or give them a shorter TTL"));
        }
        return exceedsScope(more, moreBytes, frees ? RESERVE : 1)
                ? Optional.of(new Rejection(
                        "scope-full",
                        "the scope is full: it holds at most " + limits.entries() + " entries and " + limits.bytes()
                                + " bytes"))
                : Optional.empty();
    }

    /**
     * Makes room for an entry of a writer that has more than its share: the ones with the smallest names stay. So all peers keep the same,
     * and have no differences to talk about.
     *
     * @return what gave way; empty if nothing does
     */
    Optional<Entry> makeRoom(Entry entry) {
        Optional<Entry> last = Optional.ofNullable(shares.get(entry.writer()))
                .map(share -> share.names.higher(entry.name()) == null ? null : byName.get(share.names.last()));
        last.ifPresent(this::remove);
        return last;
    }

    /** Takes an entry that {@linkplain #isNews is news}. */
    void put(Entry entry) {
        Slot before = slotOf(entry.claim());
        List<Entry> replaced = before.replacedBy(entry.claim());
        for (Entry old : replaced) {
            release(old);
            // The numbers of an earlier release are not consecutive, so its overwrites would fill the summaries.
            if (old.reading().hasDeletions()
                    && old.version() < entry.version()
                    && (old.claim().hasSerial() || entry.claim().hasSerial())) {
                retired.add(old.claim());
            }
        }
        if (entry.reading() == Reading.RETIRED) {
            retired.merge(entry.claim().content());
        }
        if (entry.reading().hasDeletions()) {
            latestVersion = Math.max(latestVersion, entry.version());
        }
        byName.put(entry.name(), entry);
        byEnd.add(entry);
        count(entry, 1);
        change(entry, before, before.without(replaced).with(entry));
        before.entries().forEach(this::removeIfRedundant);
    }

    /** Lets the entries lapse whose signatures have ended. */
    void expire(Instant now) {
        while (!byEnd.isEmpty() && !byEnd.first().end().isAfter(now)) {
            lapse(byEnd.first());
        }
    }

    /** Lets the entries with untrusted signatures lapse, and offers those again that are valid after all. */
    void review(Predicate<Entry> isTrusted, Instant now) {
        expire(now);
        for (Entry entry : lapsed()) {
            if (entry.end().isAfter(now) && isTrusted.test(entry)) {
                lapsed.remove(entry.name());
                byName.put(entry.name(), entry);
                byEnd.add(entry);
                names = null;
            }
        }
        byEnd.stream().filter(isTrusted.negate()).toList().forEach(this::lapse);
    }

    private void lapse(Entry entry) {
        byName.remove(entry.name());
        byEnd.remove(entry);
        names = null;
        lapsed.put(entry.name(), entry);
        removeIfRedundant(entry);
    }

    private void removeIfRedundant(Entry entry) {
        if (hasLapsed(entry) && (!entry.reading().isLasting() || hasBetterCopy(entry))) {
            remove(entry);
        }
    }

    /** Whether the same write is held with a signature that is valid for longer. */
    boolean hasBetterCopy(Entry entry) {
        return slotOf(entry.claim()).entries().stream()
                .filter(other -> other.repeats(entry)
                        && (entry.reading().isInherited() || other.member().equals(entry.member())))
                .anyMatch(other ->
                        hasLapsed(other) == hasLapsed(entry) ? BY_END.compare(other, entry) > 0 : hasLapsed(entry));
    }

    boolean hasLapsed(Entry entry) {
        return lapsed.containsKey(entry.name());
    }

    boolean holds(Entry entry) {
        return byName.containsKey(entry.name()) || hasLapsed(entry);
    }

    List<Entry> lapsed() {
        return List.copyOf(lapsed.values());
    }

    /** The entries that are needed after a restart. */
    List<Entry> lasting() {
        return Stream.concat(lapsed.values().stream(), byEnd.stream())
                .filter(entry -> entry.reading().isLasting())
                .toList();
    }

    /**
     * Removes a write and retires all that it hides, in one step. If the summaries have no room for that, the write stays until it lapses.
     *
     * @param recorded whether the write itself is retired too, so that other members remove it
     */
    void retire(Entry entry, boolean recorded) {
        if (!holds(entry)) {
            return;
        }
        Reading reading = entry.reading();
        List<Entry> gone = new ArrayList<>();
        for (Entry other : slotOf(entry.claim()).entries()) {
            boolean isHidden = reading.hides(entry, other);
            if (isHidden && reading.hasDeletions() && !retired.add(other.claim()) && !hasLapsed(entry)) {
                return;
            }
            if (isHidden || other.name() == entry.name() || (reading.isInherited() && other.repeats(entry))) {
                gone.add(other);
            }
        }
        if (!recorded || !reading.hasDeletions() || retired.add(entry.claim()) || hasLapsed(entry)) {
            remove(entry, gone);
        }
    }

    /** The entries that end before a time, the earliest first. */
    List<Entry> endingBefore(Instant time) {
        List<Entry> ending = new ArrayList<>();
        for (Entry entry : byEnd) {
            if (!entry.end().isBefore(time)) {
                break;
            }
            ending.add(entry);
        }
        return ending;
    }

    void remove(Entry entry) {
        remove(entry, List.of(entry));
    }

    private void remove(Entry entry, List<Entry> gone) {
        gone.forEach(this::release);
        Slot before = slotOf(entry.claim());
        change(entry, before, before.without(gone));
    }

    private void release(Entry entry) {
        lapsed.remove(entry.name());
        byName.remove(entry.name());
        byEnd.remove(entry);
        count(entry, -1);
    }

    private void count(Entry entry, int sign) {
        names = null;
        bytes += (long) sign * entry.size();
        Share share = shares.computeIfAbsent(entry.writer(), first -> new Share());
        share.bytes += (long) sign * entry.size();
        if (entry.claim().content().getOrigin() != 0 || entry.reading() == Reading.RETIRED) {
            share.inherited += sign;
            share.inheritedBytes += (long) sign * entry.size();
        }
        if (sign > 0) {
            share.names.add(entry.name());
        } else {
            share.names.remove(entry.name());
        }
        if (share.names.isEmpty()) {
            shares.remove(entry.writer());
        }
    }

    private void countCopies(List<Entry> sorted, int sign) {
        for (int place = 1; place < sorted.size(); place++) {
            if (sorted.get(place).repeats(sorted.get(place - 1))) {
                copies += sign;
                copiedBytes += (long) sign * sorted.get(place).size();
            }
        }
    }

    private void change(Entry entry, Slot before, Slot after) {
        countCopies(before.entries(), -1);
        countCopies(after.entries(), 1);
        Map<String, Slot> collection =
                collections.computeIfAbsent(entry.collection(), unknown -> new ConcurrentHashMap<>());
        if (after.entries().isEmpty()) {
            collection.remove(entry.key());
            if (collection.isEmpty()) {
                collections.remove(entry.collection());
            }
        } else {
            collection.put(entry.key(), after);
        }
        List.copyOf(listeners).forEach(each -> each.changed(entry.collection(), entry.key(), before, after));
    }
}
