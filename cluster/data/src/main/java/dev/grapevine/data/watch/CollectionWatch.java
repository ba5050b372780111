package dev.grapevine.data.watch;

import dev.grapevine.data.EntryStore;
import dev.grapevine.data.SharedEntries;
import dev.grapevine.data.Slot;
import dev.grapevine.proto.time.Scheduler;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Follows one collection for one listener, through all stores that its scope has while the member renews its certificates
 * or rejoins. It runs on the event loop.
 */
public abstract class CollectionWatch implements SharedEntries.Watch {
    private final String collection;
    private final EntryStore.Listener listener = this::filter;
    private @Nullable EntryStore store;
    private @Nullable Scheduler scheduler;

    protected CollectionWatch(String collection) {
        this.collection = collection;
    }

    @Override
    public final void attach(EntryStore loaded, Scheduler loop) {
        Map<String, Slot> earlier = slots();
        boolean isFirst = store == null;
        detach();
        store = loaded;
        scheduler = loop;
        loaded.addListener(listener);
        attached(earlier, isFirst);
    }

    @Override
    public void detach() {
        if (store != null) {
            store.removeListener(listener);
        }
    }

    private void filter(String changed, String key, Slot before, Slot after) {
        if (changed.equals(collection)) {
            changed(key, before, after);
        }
    }

    /**
     * Reports how a newly loaded store differs from what the listener knows.
     *
     * @param earlier the contents of the previous store
     */
    protected abstract void attached(Map<String, Slot> earlier, boolean isFirst);

    protected abstract void changed(String key, Slot before, Slot after);

    protected final Map<String, Slot> slots() {
        return store == null ? Map.of() : store.all(collection);
    }

    final Slot slot(String key) {
        return slots().getOrDefault(key, Slot.EMPTY);
    }

    final Scheduler scheduler() {
        return Objects.requireNonNull(scheduler);
    }

    protected final Instant now() {
        return scheduler().wallTime();
    }
}
