package dev.grapevine.comm.grpc.admission;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Divides disk space among uploads, and evicts {@linkplain Upload#victim one} when it is full. This class is thread-safe. */
final class SpoolQuota {
    private final Map<Upload, Long> held = new HashMap<>();
    private final Set<Upload> evictable = new LinkedHashSet<>();
    private long total;

    synchronized void enter(Upload upload) {
        held.put(upload, 0L);
        evictable.add(upload);
    }

    /** Protects a request that is being read from eviction, and returns false if it has been evicted already. */
    synchronized boolean pin(Upload upload) {
        return evictable.remove(upload);
    }

    synchronized void leave(Upload upload) {
        evictable.remove(upload);
        total -= Objects.requireNonNullElse(held.remove(upload), 0L);
    }

    synchronized long total() {
        return total;
    }

    /** The spool leaves half of the disk space that would be free without it to the ledgers. */
    synchronized long limit(long most, long freeSpace) {
        return Math.min(most, (freeSpace + total) / 2);
    }

    /** Charges an upload for more bytes, and returns the uploads that were evicted to keep the limit. This upload may be one of them. */
    synchronized List<Upload> charge(Upload upload, long bytes, long limit) {
        if (held.computeIfPresent(upload, (same, before) -> before + bytes) != null) {
            total += bytes;
        }
        List<Upload> evicted = new ArrayList<>();
        while (total > limit && !evictable.isEmpty()) {
            Upload victim = Upload.victim(evictable, each -> held.getOrDefault(each, 0L))
                    .orElseThrow();
            leave(victim);
            evicted.add(victim);
        }
        return evicted;
    }
}
