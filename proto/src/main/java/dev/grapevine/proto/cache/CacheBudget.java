package dev.grapevine.proto.cache;

import com.google.protobuf.ByteString;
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

    private static final int SHARE_OF_HEAP = 16;
    private static final long MAX_BYTES = 128L << 20;

    /** The budget of this process. */
    public static final CacheBudget PROCESS =
            new CacheBudget(Math.min(MAX_BYTES, Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP));

    private final long limit;
    private final List<Charge> charges = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(0);
    private long bytes;

    /** A cache that nobody uses any more is collected with its values. Its charges stay until they are evicted. */
    private record Charge(Reference<? extends Map<ByteString, ?>> cache, ByteString key, long bytes) {}

    /** Creates a budget of so many bytes. */
    public CacheBudget(long limit) {
        this.limit = limit;
    }

    /** Makes room for an entry and adds it, unless the cache has its key already or it exceeds the whole budget. */
    synchronized <V> void add(Reference<Map<ByteString, V>> cache, ByteString key, V value, long valueBytes) {
        Map<ByteString, V> entries = cache.get();
        long charge = valueBytes + OVERHEAD;
        if (entries == null || charge > limit || entries.containsKey(key)) {
            return;
        }
        while (bytes + charge > limit) {
            evict(random.nextInt(charges.size()));
        }
        charges.add(new Charge(cache, key, charge));
        bytes += charge;
        entries.put(key, value);
    }

    private void evict(int index) {
        Charge evicted = charges.set(index, charges.get(charges.size() - 1));
        charges.remove(charges.size() - 1);
        bytes -= evicted.bytes();
        Map<ByteString, ?> entries = evicted.cache().get();
        if (entries != null) {
            entries.remove(evicted.key());
        }
    }
}
