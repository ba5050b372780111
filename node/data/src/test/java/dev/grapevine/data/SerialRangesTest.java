package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SerialRangesTest {
    @Test
    void holdsTheSameNumbersAsABitSetWithinItsSizeLimit() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            int limit = seed % 2 == 0 ? 20 : 1_000;
            SerialRanges ranges = new SerialRanges(limit);
            BitSet model = new BitSet();
            for (int step = 0; step < 60; step++) {
                int first = random.nextInt(900);
                int end = first + 1 + random.nextInt(1 + seed / 2);
                if (ranges.add(first, end) || limit == 1_000) {
                    model.set(first, end);
                }
            }
            SerialRanges decoded = new SerialRanges(limit);
            decoded.addAll(ranges.encode());

            assertThat(IntStream.range(0, 1_100).filter(decoded::contains).toArray())
                    .isEqualTo(model.stream().toArray());
            assertThat(ranges.encode().size()).isLessThanOrEqualTo(limit);
            assertThat(ranges.addAll(decoded.encode())).isFalse();
        }
    }

    @Test
    void refusesARangeThatNoRunCouldHaveWritten() {
        assertThat(new SerialRanges(100).add(0, Long.MAX_VALUE)).isFalse();
    }
}
