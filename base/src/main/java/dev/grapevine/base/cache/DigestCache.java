package dev.grapevine.base.cache;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches results by the SHA-256 digest of their input. A key therefore has a fixed size, retains no message that the input is a slice of, and
 * cannot be made to collide. An entry may be evicted at any time. This class is safe from any thread, and lookups take no lock.
 */
public final class DigestCache<V> {
    private final CacheBudget budget;
    private final Map<ByteString, V> entries = new ConcurrentHashMap<>();
    private final Reference<Map<ByteString, V>> reference = new WeakReference<>(entries);

    /** Creates a cache within the budget of the process. */
    public DigestCache() {
        this(CacheBudget.PROCESS);
    }

    public DigestCache(CacheBudget budget) {
        this.budget = budget;
    }

    /** Returns the result for an input, or null if none is cached. */
    public @Nullable V get(ByteString input) {
        return entries.get(Sha256.of(input));
    }

    /**
     * Caches a result, unless there is one for this input already.
     *
     * @param result must not retain a slice of a larger buffer
     * @param bytes an estimate of the memory that the result retains
     */
    public void put(ByteString input, V result, long bytes) {
        budget.add(reference, Sha256.of(input), result, bytes);
    }
}
