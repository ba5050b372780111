package dev.grapevine.simulation.availability;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.simulation.scenario.NetworkConditions;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A peer returns over a link of 4 Mbit/s. It is the former leader, so its PKI-ID would win an election. */
class SlowCatchUpTest {
    private static final double BITS_A_SECOND = 4e6;
    private static final Duration LATENCY = Duration.ofMillis(10);

    static Stream<Arguments> cases() {
        return Scenario.seeds(1)
                .boxed()
                .flatMap(seed -> Stream.of(
                        Arguments.of(seed, 2, 4, 1_900_000),
                        Arguments.of(seed, 2, 2, 10_000_000),
                        Arguments.of(seed, 2, 80, 100_000),
                        Arguments.of(seed, 2, 800, 10_000),
                        Arguments.of(seed, 3, 10, 1_900_000)));
    }

    @Test
    void usesFourFifthsOfTheLinkForLargeBlocks() {
        usesFourFifthsOfTheLinkAndLeavesTheLeaderInPlace(1, 2, 4, 1_900_000);
    }

    @ParameterizedTest
    @MethodSource("cases")
    @Tag("full")
    void usesFourFifthsOfTheLinkAndLeavesTheLeaderInPlace(long seed, int peers, int blocks, int bytes) {
        Scenario scenario = Scenario.runningOn(
                seed,
                peers,
                new NetworkConditions(LATENCY, Duration.ofMillis(1), 1, LATENCY, BITS_A_SECOND, 0, 0, 0, 0));
        scenario.network().run(Duration.ofSeconds(10));
        SimulatedPeer returning = scenario.leader(ORG1);
        returning.leave();
        scenario.settles();
        SimulatedPeer leader = scenario.leader(ORG1);
        scenario.orderOfSize(blocks, bytes);
        scenario.allBlocksArriveWithin(Duration.ofMinutes(3));
        scenario.network().run(Duration.ofSeconds(30));

        returning.start();
        scenario.within(Duration.ofMinutes(1), "the return", () -> returning.channelMembers() > 0);

        double seconds = 8.0 * blocks * bytes / BITS_A_SECOND;
        scenario.keepsLeader(leader, Duration.ofMillis((long) (1000 * seconds / 0.8)));
        assertThat(returning.height()).isEqualTo(blocks + 1);
    }
}
