package dev.grapevine.data.watch;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.data.EntryStore;
import dev.grapevine.data.SharedEntries;
import dev.grapevine.data.Slot;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Follows one collection for one listener, through all stores that its scope has while the member renews its certificates
 * or rejoins. It runs on the event loop.
 */
public abstract class CollectionWatch implements SharedEntries.Watch {
    /** TTLs follow the wall clock, which can jump in either direction. */
    private static final Duration CLOCK_CHECK = Duration.ofSeconds(5);

    private final String collection;
    private final EntryStore.Listener listener = this::filter;
    private @Nullable EntryStore store;
    private @Nullable Scheduler scheduler;
    private @Nullable Alarm expiry;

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
        expiry = new Alarm(loop);
        loaded.addListener(listener);
        attached(earlier, isFirst);
    }

    @Override
    public void detach() {
        if (store != null) {
            store.removeListener(listener);
        }
        if (expiry != null) {
            expiry.cancel();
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

    /** Runs a check when the next TTL ends, and within seconds in any case. */
    final void checkAt(Instant deadline, Runnable check) {
        Instant now = now();
        Duration delay = deadline.isBefore(now.plus(CLOCK_CHECK)) ? Duration.between(now, deadline) : CLOCK_CHECK;
        Objects.requireNonNull(expiry).setAtLatest(delay.isNegative() ? Duration.ZERO : delay, check);
    }

    final Scheduler scheduler() {
        return Objects.requireNonNull(scheduler);
    }

    protected final Instant now() {
        return scheduler().wallTime();
    }
}
