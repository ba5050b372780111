package dev.grapevine.data;

import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The entries of one scope. Changed on the loop only; what is public may be read from any thread. */
public final class EntryStore {
    static final String WRITER_FULL = "writer-share-full";

    /** Told on the loop of each change of what is said under a key. */
    @FunctionalInterface
    public interface Listener {
        void changed(String collection, String key, Slot before, Slot after);
    }

    private static final Comparator<Entry> BY_END =
            Comparator.comparing(Entry::end).thenComparingLong(Entry::name);

    private final DataLimits limits;
    private final Map<String, Map<String, Slot>> collections = new ConcurrentHashMap<>();
    private final Map<Long, Entry> byName = new HashMap<>();
    private final TreeSet<Entry> byEnd = new TreeSet<>(BY_END);
    private final Map<PkiId, Share> shares = new HashMap<>();
    private final List<Listener> listeners = new ArrayList<>();
    private long bytes;
    private long @Nullable [] names;

    /** The names of one writer's entries, and the room that these take up. */
    private static final class Share {
        private final NavigableSet<Long> names = new TreeSet<>(Long::compareUnsigned);
        private long bytes;
    }

    EntryStore(DataLimits limits) {
        this.limits = limits;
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

    /** The entry of a name; null if it is not held. */
    @Nullable
    Entry find(long name) {
        return byName.get(name);
    }

    /** The names of all entries, in no order. The caller changes nothing. */
    long[] names() {
        if (names == null) {
            names = byName.keySet().stream().mapToLong(Long::longValue).toArray();
        }
        return names;
    }

    int size() {
        return byName.size();
    }

    long bytes() {
        return bytes;
    }

    /** Whether its writer has not said anything later under its key. */
    boolean isNews(UnverifiedEntry claim) {
        return get(claim.content().getName(), claim.content().getKey())
                .of(claim.writer())
                .map(held -> claim.replaces(held.claim()))
                .orElse(true);
    }

    /**
     * Why there is no room for an entry; empty if there is.
     *
     * @param tolerance by how many times its writer may exceed its share
     */
    Optional<Rejection> lackOfRoom(UnverifiedEntry claim, int tolerance) {
        Share share = shares.getOrDefault(claim.writer(), new Share());
        int replaced = get(claim.content().getName(), claim.content().getKey())
                .of(claim.writer())
                .map(Entry::size)
                .orElse(0);
        int more = replaced == 0 ? 1 : 0;
        long moreBytes = (long) claim.size() - replaced;
        if (share.names.size() + more > limits.writerEntries() * tolerance
                || share.bytes + moreBytes > limits.writerBytes() * tolerance) {
            return Optional.of(new Rejection(
                    WRITER_FULL,
                    "quota exceeded: a writer may have " + limits.writerEntries() + " entries and "
                            + limits.writerBytes() + " bytes in a scope; delete entries, or give them a shorter TTL"));
        }
        return byName.size() + more > limits.entries() || bytes + moreBytes > limits.bytes()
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
        Slot before = get(entry.collection(), entry.key());
        before.of(entry.writer()).ifPresent(this::release);
        byName.put(entry.name(), entry);
        byEnd.add(entry);
        count(entry, 1);
        change(entry, before, before.with(entry));
    }

    /** Forgets the entries that have ended. */
    void expire(Instant now) {
        while (!byEnd.isEmpty() && !byEnd.first().end().isAfter(now)) {
            remove(byEnd.first());
        }
    }

    void removeIf(Predicate<Entry> condition) {
        List.copyOf(byEnd).stream().filter(condition).forEach(this::remove);
    }

    /** All entries but events, which nobody needs after a restart. */
    List<Entry> lasting() {
        return byEnd.stream()
                .filter(entry -> Reading.of(entry.collection()) != Reading.EVENT)
                .toList();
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

    private void remove(Entry entry) {
        release(entry);
        Slot before = get(entry.collection(), entry.key());
        change(entry, before, before.without(entry.writer()));
    }

    private void release(Entry entry) {
        byName.remove(entry.name());
        byEnd.remove(entry);
        count(entry, -1);
    }

    private void count(Entry entry, int sign) {
        names = null;
        bytes += (long) sign * entry.size();
        Share share = shares.computeIfAbsent(entry.writer(), first -> new Share());
        share.bytes += (long) sign * entry.size();
        if (sign > 0) {
            share.names.add(entry.name());
        } else {
            share.names.remove(entry.name());
        }
        if (share.names.isEmpty()) {
            shares.remove(entry.writer());
        }
    }

    private void change(Entry entry, Slot before, Slot after) {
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
