package dev.grapevine.base.cache;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.Quota;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The memory that several caches share, however many channels and organisations there are. A new entry evicts randomly chosen others. Evicting
 * the oldest entry, or all of them, would leave no hits when more clients take turns than fit. This class is safe from any thread.
 */
public final class CacheBudget {
    /** The bytes of the objects around one entry, including its key. */
    static final int OVERHEAD = 200;

    /** Under pressure the caches keep this fraction of their limit, because validation uses them too. */
    private static final int KEPT_DIVISOR = 4;

    /** The budget of this process. */
    public static final CacheBudget PROCESS = new CacheBudget(Account.CACHES.quota());

    private final Quota quota;
    private final List<Entry> charges = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(0);
    private final Charge held;

    /** A cache that nobody uses any more is collected with its values. Its charges stay until they are evicted. */
    private record Entry(Reference<? extends Map<ByteString, ?>> cache, ByteString key, long bytes) {}

    public CacheBudget(Quota quota) {
        this.quota = quota;
        this.held = quota.open();
        quota.reclaimWith(this::shrink);
    }

    /** Makes room for an entry and adds it, unless the cache has its key already or it exceeds the whole budget. */
    synchronized <V> void add(Reference<Map<ByteString, V>> cache, ByteString key, V value, long valueBytes) {
        Map<ByteString, V> entries = cache.get();
        long charge = valueBytes + OVERHEAD;
        long limit = quota.limit();
        if (entries == null || charge > limit || entries.containsKey(key)) {
            return;
        }
        evictDownTo(limit - charge);
        charges.add(new Entry(cache, key, charge));
        held.add(charge);
        entries.put(key, value);
    }

    private synchronized void shrink(long bytes) {
        evictDownTo(Math.max(quota.limit() / KEPT_DIVISOR, held.bytes() - bytes));
    }

    private void evictDownTo(long bytes) {
        while (held.bytes() > bytes) {
            evict(random.nextInt(charges.size()));
        }
    }

    private void evict(int index) {
        Entry evicted = charges.set(index, charges.get(charges.size() - 1));
        charges.remove(charges.size() - 1);
        held.release(evicted.bytes());
        held.countRefusal();
        Map<ByteString, ?> entries = evicted.cache().get();
        if (entries != null) {
            entries.remove(evicted.key());
        }
    }
}
