package dev.grapevine.data;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;

/**
 * A number to which all may add at once: the sum of the shares of all writers. A peer has a key of its own for each run, so that it need not
 * know its share of the last one.
 */
public final class CounterShares {
    private CounterShares() {}

    /** The sum of all shares. */
    public static long total(EntryStore store, String collection, Instant now) {
        return total(store.all(collection).values(), now);
    }

    public static long total(Collection<Slot> shares, Instant now) {
        return shares.stream()
                .mapToLong(share -> number(Reading.latest(share, now)))
                .sum();
    }

    /**
     * Adds to a share.
     *
     * @param key under which nobody else writes
     */
    public static Statement addition(EntryStore store, String collection, String key, long amount, Instant now) {
        if (Version.isAhead(store.get(collection, key).version(), now)) {
            // The clock has been set back, so this share cannot be changed for now.
            return addition(store, collection, key + "+", amount, now);
        }
        long share = number(store.get(collection, key).latest().flatMap(Entry::written));
        return Statement.of(collection, key, bytes(Math.addExact(share, amount)));
    }

    static ByteString bytes(long number) {
        return UnsafeByteOperations.unsafeWrap(
                ByteBuffer.allocate(Long.BYTES).putLong(number).flip());
    }

    /** 0 if there is none. */
    static long number(Optional<ByteString> bytes) {
        return bytes.filter(value -> value.size() == Long.BYTES)
                .map(value -> value.asReadOnlyByteBuffer().getLong())
                .orElse(0L);
    }
}
