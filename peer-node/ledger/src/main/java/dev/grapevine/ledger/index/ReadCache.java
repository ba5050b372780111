package dev.grapevine.ledger.index;

import dev.grapevine.ledger.state.Height;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The keys that a Go peer with CouchDB would have in its state cache. A key enters that cache in normal form when it is read, and a commit
 * replaces the cached value by the bytes as written, so the cache decides what {@code GetState} returns. No value is stored here, and keys only
 * as fingerprints. Safe from any thread.
 */
public final class ReadCache {
    /** Fabric's cache takes no entry of 64 KiB, and an entry has some bytes beside its value. */
    private static final int LARGEST_VALUE = 65_400;

    /** The bytes that Fabric stores beside a value: the names, the version and CouchDB's revision. */
    private static final int OVERHEAD = 100;

    /** No key counts for less, which bounds this class's own memory at about a third of the capacity. */
    private static final int SMALLEST_ENTRY = 384;

    /** @param version the last version whose value is cached in normal form */
    private record Cached(Height version, int bytes) {}

    private final Lock lock = new ReentrantLock();
    private final Map<Long, Cached> keys = new LinkedHashMap<>();
    private final long capacity;
    private long bytes;

    /** @param megabytes {@code ledger.state.couchDBConfig.cacheSize}; with 0 every read returns the normal form */
    public ReadCache(int megabytes) {
        this.capacity = (long) megabytes << 20;
    }

    static boolean takes(int valueSize) {
        return valueSize < LARGEST_VALUE;
    }

    /** Notes a read of a key; returns whether the key was written while it was cached. */
    boolean read(long key, Height version, int valueSize) {
        return locked(() -> {
            Cached cached = keys.get(key);
            if (!takes(valueSize)) {
                remove(key);
                return false;
            }
            if (cached == null) {
                add(key, new Cached(version, Math.max(SMALLEST_ENTRY, valueSize + OVERHEAD)));
            }
            return cached != null && version.compareTo(cached.version()) > 0;
        });
    }

    /** Notes that a key has a new version and the same value, which stays in the form in which it is cached. */
    void keepForm(long key, Height before, Height after) {
        locked(() -> keys.computeIfPresent(
                        key,
                        (same, cached) ->
                                before.compareTo(cached.version()) > 0 ? cached : new Cached(after, cached.bytes()))
                != null);
    }

    void evict(long key) {
        locked(() -> remove(key));
    }

    private void add(long key, Cached cached) {
        keys.put(key, cached);
        bytes += cached.bytes();
        for (Iterator<Cached> oldest = keys.values().iterator(); bytes > capacity; oldest.remove()) {
            bytes -= oldest.next().bytes();
        }
    }

    private boolean remove(long key) {
        Cached cached = keys.remove(key);
        bytes -= cached == null ? 0 : cached.bytes();
        return cached != null;
    }

    private boolean locked(Supplier<Boolean> action) {
        lock.lock();
        try {
            return action.get();
        } finally {
            lock.unlock();
        }
    }
}
