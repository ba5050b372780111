package dev.grapevine.simulation.availability;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.simulation.BlockTraffic;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedNetwork;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.simulation.scenario.NetworkConditions;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** On a line without loss, of any length and rate, each block crosses it once, and the lag stays bounded. {@code -Dseeds=2000} tries more seeds. */
@Tag("full")
class LongLineTest {
    private static final int BLOCKS = 10;

    private final BlockTraffic traffic = new BlockTraffic();

    /**
     * The choices of a seed.
     *
     * @param burst how many blocks are ordered at once
     * @param load the fraction of the line that the blocks take on average
     */
    private record Line(Duration roundTrip, double bitsASecond, int blockBytes, int burst, double load) {
        static Line of(long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            return new Line(
                    Duration.ofMillis(random.nextInt(2, 301)),
                    5e6 * Math.pow(200, random.nextDouble()),
                    List.of(20_000, 100_000, 500_000, 1_900_000).get(random.nextInt(4)),
                    List.of(1, 2, 5).get(random.nextInt(3)),
                    random.nextDouble(0.2, 0.8));
        }

        NetworkConditions conditions() {
            Duration latency = roundTrip.dividedBy(2);
            return new NetworkConditions(latency, Duration.ZERO, 1, latency, 0, bitsASecond, 0, 0, 0);
        }

        /** The simulated stream has a fixed window, so a large block also takes a round trip. */
        Duration timeOfBurst() {
            return Duration.ofNanos((long) (8e9 * blockBytes / bitsASecond))
                    .plus(roundTrip)
                    .multipliedBy(burst);
        }

        Duration period() {
            return Duration.ofNanos((long) (timeOfBurst().toNanos() / load));
        }
    }

    static LongStream seeds() {
        return Scenario.seeds(12);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aFollowerGetsEachBlockOnceAndKeepsUp(long seed) {
        Line line = Line.of(seed);
        Scenario scenario = Scenario.runningOn(seed, 2, line.conditions());
        SimulatedNetwork network = scenario.network();
        network.run(Duration.ofSeconds(10));
        SimulatedPeer leader = scenario.leader(ORG1);
        network.observe(traffic::see);

        for (int block = 0; block < BLOCKS; block += line.burst()) {
            scenario.orderOfSize(line.burst(), line.blockBytes());
            scenario.keepsLeader(leader, line.period());
        }
        scenario.allBlocksArriveWithin(line.timeOfBurst().plusMillis(100));
        scenario.keepsLeader(leader, Duration.ofSeconds(10));

        assertThat(List.of(traffic.pushed(), traffic.transferred()))
                .as("pushed and transferred copies on %s", line)
                .containsExactly(BLOCKS, 0);
    }
}
