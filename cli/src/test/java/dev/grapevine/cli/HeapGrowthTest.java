package dev.grapevine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapGrowthTest {
    private long heap = 24;

    @Test
    void growthByHalfOrBy16MibSinceTheSmallestSizeCausesAFullCollection() {
        List<Long> collectedAt = new ArrayList<>();
        HeapGrowth growth = new HeapGrowth(() -> heap << 20, () -> {
            collectedAt.add(heap);
            heap = 100;
        });

        for (long size : new long[] {24, 35, 36, 100, 110, 115, 116, 40, 55, 56}) {
            heap = size;
            growth.check();
        }

        assertThat(collectedAt).containsExactly(36L, 116L, 56L);
    }
}
