package dev.grapevine.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class BoundedMapTest {
    @Test
    void forgetsWhatWasPutFirst() {
        Map<String, Integer> map = BoundedMap.ofLastPut(2);
        map.put("one", 1);
        map.put("two", 2);
        assertThat(map.get("one")).isEqualTo(1);
        map.put("three", 3);

        assertThat(map).containsOnlyKeys("two", "three");
    }

    @Test
    void forgetsWhatWasNotAskedForTheLongest() {
        Map<String, Integer> map = BoundedMap.ofLastUsed(2);
        map.put("one", 1);
        map.put("two", 2);
        assertThat(map.get("one")).isEqualTo(1);
        map.put("three", 3);

        assertThat(map).containsOnlyKeys("one", "three");
    }
}
