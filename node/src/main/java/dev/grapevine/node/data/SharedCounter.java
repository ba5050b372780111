package dev.grapevine.node.data;

import dev.grapevine.data.CounterShares;
import dev.grapevine.data.watch.CounterWatch;
import dev.grapevine.node.Subscription;
import dev.grapevine.proto.api.PublicApi;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * A replicated counter. Every member of a scope may add to it, even during a partition, and each addition counts
 * exactly once. All methods are thread-safe.
 */
@PublicApi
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
                CounterShares.addition(held, collection, access.entries().session(), amount, access.now()));
    }

    /** Registers a listener that receives the current sum, and then each new one. */
    public Subscription onChange(Executor executor, Consumer<Long> listener) {
        return access.<Long>subscribe(
                executor, change -> listener.accept(change.value()), told -> new CounterWatch(collection, told));
    }

    /** Returns the sum of the additions that have reached this member. */
    public long get() {
        return CounterShares.total(access.store(), collection, access.now());
    }
}
