package dev.grapevine.services.gateway.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.MspId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ResponseTimesTest {
    private final AtomicLong now = new AtomicLong();
    private final ResponseTimes times = new ResponseTimes(now::get, ThreadLocalRandom::current);

    private Set<String> firstChoices() {
        Set<String> first = new HashSet<>();
        List<String> nodes = new ArrayList<>(List.of("near", "close", "far"));
        for (int count = 0; count < 200; count++) {
            times.sort(nodes, node -> node);
            first.add(nodes.get(0));
        }
        return first;
    }

    @Test
    void nearNodesShareTheLoadAndAFarOneIsMeasuredAgainAfterAMinute() {
        for (int count = 0; count < 5; count++) {
            assertThat(firstChoices()).hasSize(3);
            Map.of("near", 2, "close", 15, "far", 120)
                    .forEach((name, millis) -> times.note(
                            new RemoteNode(name, name, new MspId("Org1MSP"), List.of()), -millis * 1_000_000L));
        }
        assertThat(firstChoices()).containsOnly("near", "close");
        now.set(Duration.ofSeconds(61).toNanos());
        assertThat(firstChoices()).hasSize(3);
    }

    @Test
    void theFarthestOfSomeNodesCountsWithItsFastestResponseForAMinute() {
        List<RemoteNode> nodes = Stream.of("near", "far", "farther", "unknown")
                .map(name -> new RemoteNode(name, name, new MspId("Org1MSP"), List.of()))
                .toList();
        times.note(nodes.get(0), -1);
        times.note(nodes.get(1), -250);
        times.note(nodes.get(1), -900);
        times.note(nodes.get(2), -400);

        assertThat(times.farthest(nodes.subList(0, 2))).hasNanos(250);
        assertThat(times.farthest(nodes)).hasNanos(400);
        now.set(Duration.ofSeconds(61).toNanos());
        assertThat(times.farthest(nodes)).isZero();
    }
}
