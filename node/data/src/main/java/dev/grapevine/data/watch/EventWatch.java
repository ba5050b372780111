package dev.grapevine.data.watch;

import dev.grapevine.data.Entry;
import dev.grapevine.data.Slot;
import dev.grapevine.proto.PkiId;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Reports each unexpired event once, also if a new store receives it again, and each publisher's events in order. It skips an event that a
 * newer one of its name hides.
 *
 * <p>A named event hides the events that its publisher had received even after its own TTL. It hides other events of
 * that name only during its TTL.
 */
public final class EventWatch extends CollectionWatch {
    /** The newest event of a key that the listener must not get again. */
    private record Known(long version, PkiId writer, Instant until) {
        boolean covers(Entry event) {
            return event.version() == version
                    ? Long.compareUnsigned(event.writer().lead(), writer.lead()) <= 0
                    : event.version() < version;
        }
    }

    private final boolean replays;
    private final Consumer<Entry> listener;
    private final Map<String, PublisherOrder> publishers = new HashMap<>();

    /** The events of previous stores, and those that precede a listener without replay. */
    private final Map<String, Known> known = new HashMap<>();

    /** @param replays whether the listener first gets the events that have already arrived */
    public EventWatch(String collection, boolean replays, Consumer<Entry> listener) {
        super(collection);
        this.replays = replays;
        this.listener = listener;
    }

    @Override
    protected void attached(Map<String, Slot> earlier, boolean isFirst) {
        (isFirst && !replays ? slots() : earlier).forEach(this::remember);
        known.values().removeIf(event -> event.until().isBefore(now()));
        slots().values().stream()
                .flatMap(slot -> slot.entries().stream())
                .sorted(Comparator.comparingLong(Entry::version))
                .forEach(this::arrived);
        if (isFirst && !replays) {
            publishers.values().forEach(PublisherOrder::flush);
        }
    }

    private void remember(String key, Slot slot) {
        List<Entry> events = slot.entries();
        Entry newest = events.get(0);
        Instant until =
                events.stream().map(Entry::until).max(Comparator.naturalOrder()).orElseThrow();
        if (isNews(newest)) {
            known.put(key, new Known(newest.version(), newest.writer(), until));
        }
    }

    private boolean isNews(Entry event) {
        Known newest = known.get(event.key());
        return newest == null || newest.until().isBefore(now()) || !newest.covers(event);
    }

    @Override
    public void detach() {
        super.detach();
        publishers.values().forEach(PublisherOrder::flush);
        publishers.clear();
    }

    @Override
    protected void changed(String key, Slot before, Slot after) {
        after.entries().stream()
                .filter(entry -> before.entries().stream().noneMatch(entry::repeats))
                .forEach(this::arrived);
    }

    private void arrived(Entry event) {
        publishers.computeIfAbsent(event.member(), this::orderOf).add(event);
    }

    private PublisherOrder orderOf(String member) {
        return new PublisherOrder(
                scheduler(),
                (key, version) -> slot(key)
                        .latest()
                        .filter(event ->
                                event.version() == version && event.member().equals(member))
                        .filter(event -> isNews(event) && event.value(now()).isPresent())
                        .ifPresent(listener));
    }
}
