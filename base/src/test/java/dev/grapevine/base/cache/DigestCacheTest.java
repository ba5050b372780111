package dev.grapevine.base.cache;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DigestCacheTest {
    private static final int ENTRY = 1_000;
    private static final int FIT = 100;

    private final CacheBudget budget = new CacheBudget(Quota.separate(Account.CACHES, (long) FIT * ENTRY));
    private final DigestCache<Integer> one = new DigestCache<>(budget);
    private final DigestCache<Integer> other = new DigestCache<>(budget);

    private static ByteString input(int number) {
        return ByteString.copyFromUtf8("input " + number);
    }

    private static void fill(DigestCache<Integer> cache, int count) {
        IntStream.range(0, count).forEach(number -> cache.put(input(number), number, ENTRY - CacheBudget.OVERHEAD));
    }

    private static long cached(DigestCache<Integer> cache, int count) {
        return IntStream.range(0, count)
                .filter(number -> Integer.valueOf(number).equals(cache.get(input(number))))
                .count();
    }

    @Test
    void cachesShareTheirBudgetButNotTheirEntries() {
        fill(one, FIT);
        assertThat(cached(other, FIT)).isZero();

        fill(other, FIT);

        assertThat(cached(one, FIT)).isBetween(1L, FIT - 1L);
        assertThat(cached(one, FIT) + cached(other, FIT)).isEqualTo(FIT);
    }

    @Test
    void anEntryIsChargedOnce() {
        fill(one, FIT);
        fill(one, FIT);

        assertThat(cached(one, FIT)).isEqualTo(FIT);
    }

    @Test
    void aLargeEntryEvictsAsManyBytesAsItTakes() {
        fill(one, FIT);

        other.put(input(0), 0, 10 * ENTRY - CacheBudget.OVERHEAD);

        assertThat(cached(other, 1)).isOne();
        assertThat(cached(one, FIT)).isEqualTo(FIT - 10);
    }

    @Test
    void anEntryBeyondTheBudgetIsNotCachedAndEvictsNothing() {
        fill(one, FIT);

        other.put(input(0), 0, FIT * ENTRY);

        assertThat(cached(other, 1)).isZero();
        assertThat(cached(one, FIT)).isEqualTo(FIT);
    }
}
