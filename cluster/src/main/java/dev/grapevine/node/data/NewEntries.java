package dev.grapevine.node.data;

import dev.grapevine.data.Entry;
import dev.grapevine.data.EntryStore;
import dev.grapevine.data.Slot;
import dev.grapevine.node.Subscription;
import dev.grapevine.node.data.SharedEvents.Event;
import dev.grapevine.proto.PkiId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes each new entry of a collection to one subscriber. After a renewal of its certificates the node fills a new store, and the entries of the
 * previous store are not new. It runs on the event loop.
 */
final class NewEntries implements EntryStore.Listener {
    private record Id(String key, PkiId writer, long version) {
        static Id of(Entry entry) {
            return new Id(entry.key(), entry.writer(), entry.version());
        }
    }

    private final DataAccess access;
    private final String collection;
    private final boolean replays;
    /** The entries of previous stores that the current one has not received yet. */
    private final Map<Id, Entry> known = new HashMap<>();

    private @Nullable EntryStore store;
    private Consumer<Event> subscriber = event -> {};

    private NewEntries(DataAccess access, String collection, boolean replays) {
        this.replays = replays;
        this.access = access;
        this.collection = collection;
    }

    static Subscription subscribe(DataAccess access, String collection, Executor executor, Consumer<Event> listener) {
        return subscribe(access, collection, /* replays= */ false, executor, listener);
    }

    /** Subscribes a listener, which first receives the entries that are already stored if {@code replays} is set. */
    static Subscription subscribe(
            DataAccess access, String collection, boolean replays, Executor executor, Consumer<Event> listener) {
        NewEntries entries = new NewEntries(access, collection, replays);
        return access.subscriptions()
                .events(
                        executor,
                        listener,
                        (parts, ordered) -> entries.attach(ordered),
                        (parts, ordered) -> access.store().removeListener(entries));
    }

    private void attach(Consumer<Event> ordered) {
        if (store != null) {
            store.all(collection).values().stream()
                    .flatMap(slot -> slot.entries().stream())
                    .forEach(entry -> known.put(Id.of(entry), entry));
            known.values().removeIf(entry -> entry.value(access.now()).isEmpty());
            store.removeListener(this);
        } else if (replays) {
            access.store().all(collection).values().stream()
                    .flatMap(slot -> slot.entries().stream())
                    .sorted(Comparator.comparingLong(Entry::version))
                    .forEach(entry -> entry.value(access.now())
                            .ifPresent(value -> ordered.accept(new Event(value, entry.writer()))));
        }
        subscriber = ordered;
        store = access.store();
        store.addListener(this);
    }

    @Override
    public void changed(String changed, String key, Slot before, Slot after) {
        if (!changed.equals(collection)) {
            return;
        }
        for (Entry entry : after.entries()) {
            if (before.entries().stream().noneMatch(entry::repeats) && known.remove(Id.of(entry)) == null) {
                entry.written().ifPresent(value -> subscriber.accept(new Event(value, entry.writer())));
            }
        }
    }
}
