package dev.grapevine.comm.grpc.host;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Gets a lookup past the JVM's address cache, which keeps an address for 30 s and a failure for 10 s. Its settings belong to the embedding
 * application, and no API clears an entry. But the cache distinguishes upper and lower case, and DNS does not. So the time chooses one of up to
 * 255 spellings of a name, and a spelling recurs only after its entry has expired.
 *
 * <p>A name with fewer than six letters has few spellings, so its address can be a few seconds old. If a resolver
 * distinguishes case, as Java 17 does for {@code jdk.net.hosts.file}, the JVM's {@code networkaddress.cache.ttl}
 * applies.
 */
final class FreshSpelling {
    private static final Duration CYCLE = Duration.ofSeconds(40);
    private static final int MAX_LETTERS = 8;

    private FreshSpelling() {}

    /** Returns the spelling for a monotonic time, or nothing for a host whose address cannot change. */
    static Optional<String> of(String host, long nanos) {
        char[] name = host.toCharArray();
        int[] letters = IntStream.range(0, name.length)
                .filter(at -> name[at] < 128 && Character.isLetter(name[at]))
                .limit(MAX_LETTERS)
                .toArray();
        if (letters.length == 0 || host.contains(":") || host.equals("localhost")) {
            return Optional.empty();
        }
        int spellings = (1 << letters.length) - 1;
        long flipped = 1 + Math.floorMod(nanos, CYCLE.toNanos()) * spellings / CYCLE.toNanos();
        for (int bit = 0; bit < letters.length; bit++) {
            if (((flipped >> bit) & 1) == 1) {
                char letter = name[letters[bit]];
                name[letters[bit]] =
                        Character.isLowerCase(letter) ? Character.toUpperCase(letter) : Character.toLowerCase(letter);
            }
        }
        return Optional.of(new String(name));
    }
}
