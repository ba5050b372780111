package dev.grapevine.base.cache;

import java.lang.ref.WeakReference;
import java.util.function.Supplier;

/**
 * Caches one reusable object for each thread, until the garbage collector takes it. The value of a plain {@link ThreadLocal} on an
 * application's thread would hold Grapevine's class loader after a redeployment.
 */
public final class PerThread<T> {
    // This is an instance field because each cache has its own values.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<WeakReference<T>> cached = new ThreadLocal<>();

    private final Supplier<T> factory;

    public PerThread(Supplier<T> factory) {
        this.factory = factory;
    }

    public T get() {
        WeakReference<T> reference = cached.get();
        T value = reference == null ? null : reference.get();
        if (value == null) {
            value = factory.get();
            cached.set(new WeakReference<>(value));
        }
        return value;
    }
}
