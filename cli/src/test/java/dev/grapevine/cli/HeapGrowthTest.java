package dev.grapevine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapGrowthTest {
    private long heap = 24;

    @Test
    void onlyGrowthBetweenFullCollectionsCausesOne() {
        List<Long> collectedAt = new ArrayList<>();
        HeapGrowth growth = new HeapGrowth(() -> heap, () -> {
            collectedAt.add(heap);
            heap = 100;
        });

        for (long size : new long[] {24, 26, 100, 100, 40, 42, 100}) {
            heap = size;
            growth.check();
        }

        assertThat(collectedAt).containsExactly(26L, 42L);
    }
}
