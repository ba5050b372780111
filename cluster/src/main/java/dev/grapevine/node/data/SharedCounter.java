package dev.grapevine.node.data;

import dev.grapevine.data.CounterShares;
import dev.grapevine.data.EntryStore;
import dev.grapevine.data.Slot;
import dev.grapevine.node.Subscription;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A number to which every member of a scope may add at any time, also while it is cut off; nothing that was added is lost or counted twice.
 * Safe from any thread.
 */
public final class SharedCounter {
    private final DataAccess access;
    private final String collection;

    SharedCounter(DataAccess access, String collection) {
        this.access = access;
        this.collection = collection;
    }

    /** Adds an amount, which may be negative. */
    public Write add(long amount) {
        return access.write(held ->
                CounterShares.addition(held, collection, access.entries().session(), amount));
    }

    /** Tells the sum whenever somebody has added something. */
    public Subscription onChange(Executor executor, Consumer<Long> listener) {
        return access.subscribe(executor, listener, told -> new Sums(this, told));
    }

    private record Sums(SharedCounter counter, Consumer<Long> told) implements EntryStore.Listener {
        @Override
        public void changed(String changed, String key, Slot before, Slot after) {
            if (changed.equals(counter.collection)) {
                told.accept(counter.get());
            }
        }
    }

    /** The sum, as far as this peer knows. */
    public long get() {
        return CounterShares.total(access.store(), collection, access.now());
    }
}
