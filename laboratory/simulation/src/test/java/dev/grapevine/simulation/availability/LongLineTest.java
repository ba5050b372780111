package dev.grapevine.simulation.availability;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.simulation.BlockTraffic;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedNetwork;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.simulation.availability.SiteFaults.Fault;
import dev.grapevine.simulation.availability.SitesNetwork.Site;
import dev.grapevine.simulation.availability.SitesNetwork.Supply;
import dev.grapevine.simulation.scenario.NetworkConditions;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * On lines without loss, of any length and rate, each follower gets a block once, and the lag stays bounded. {@code -Dseeds=2000} tries more seeds.
 *
 * <p>Where there are several followers, they may get 5 % more copies of small blocks. Each seed draws two to six peers, a round trip of up to 300
 * ms, and a rate between 5 and 1,000 Mbit/s for each link. A simulated stream has a fixed window, so the test spaces its blocks by their
 * transmission time plus a round trip.
 *
 * <p>The test also draws labelled sites whose peers share one line ({@code Sites}), with one or two channels, and with elected, static or no
 * leaders. A line may carry 110 % of the blocks' bytes, or 125 % after an overload or an outage. Neither event may affect another site. Slow
 * streams and outages must pass the comparison with and without labels of {@code DeliveryGuaranteeTest}.
 */
@Tag("full")
class LongLineTest {
    private static final int LARGE_BLOCK = 64 << 10;

    private final BlockTraffic traffic = new BlockTraffic();

    /**
     * The choices of a seed.
     *
     * @param twoSites whether every second peer is at the same site. Otherwise each peer has a site of its own
     * @param burst how many blocks are ordered at once
     * @param load the fraction of the line that the blocks take on average
     */
    private record Line(
            Duration roundTrip,
            double bitsASecond,
            int blockBytes,
            int burst,
            double load,
            int peers,
            boolean twoSites) {
        static Line of(long seed) {
            SplittableRandom random = new SplittableRandom(seed);
            return new Line(
                    Duration.ofMillis(random.nextInt(2, 301)),
                    5e6 * Math.pow(200, random.nextDouble()),
                    List.of(20_000, 100_000, 500_000, 1_900_000).get(random.nextInt(4)),
                    List.of(1, 2, 5).get(random.nextInt(3)),
                    random.nextDouble(0.2, 0.8),
                    List.of(2, 3, 4, 6).get(random.nextInt(4)),
                    random.nextBoolean());
        }

        NetworkConditions conditions() {
            Duration latency = roundTrip.dividedBy(2);
            return new NetworkConditions(
                    twoSites ? Duration.ofMillis(1) : latency,
                    Duration.ZERO,
                    twoSites ? 2 : 1,
                    latency,
                    0,
                    bitsASecond,
                    0,
                    0,
                    0);
        }

        int blocks() {
            return blockBytes < LARGE_BLOCK ? 100 : 10;
        }

        /** With several followers, a block passes two links. */
        Duration longestLag() {
            return timeOfBurst().plusMillis(100).multipliedBy(peers == 2 ? 1 : 2);
        }

        /** Small blocks are not promised, so a peer may request some needlessly until it has learnt how long the tree takes. */
        int mostCopies() {
            int needed = blocks() * (peers - 1);
            return peers == 2 || blockBytes >= LARGE_BLOCK ? needed : needed * 105 / 100;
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
    void eachFollowerGetsEachBlockOnceAndKeepsUp(long seed) {
        Line line = Line.of(seed);
        Scenario scenario = Scenario.runningOn(seed, line.peers(), line.conditions());
        SimulatedNetwork network = scenario.network();
        network.run(Duration.ofSeconds(10));
        SimulatedPeer leader = scenario.leader(ORG1);
        network.observe(traffic::see);

        for (int block = 0; block < line.blocks(); block += line.burst()) {
            scenario.orderOfSize(line.burst(), line.blockBytes());
            scenario.keepsLeader(leader, line.period());
        }
        scenario.allBlocksArriveWithin(line.longestLag());
        scenario.keepsLeader(leader, Duration.ofSeconds(10));

        assertThat(traffic.pushed() + traffic.transferred())
                .as("copies on %s", line)
                .isBetween(line.blocks() * (line.peers() - 1), line.mostCopies());
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void aBlockEntersEachZoneOnceAndNoOtherZoneNoticesItsTrouble(long seed) {
        SitesNetwork sites = new SitesNetwork(seed, Supply.of(seed), true);
        Site far = sites.troubled();

        sites.order(20);
        check(sites, "a sound line", 20, 110);
        assertThat(sites.longestDelayAt(far))
                .as("the far delay of %s", sites)
                .isLessThan(sites.timeOnLine(far).plusSeconds(1));

        far.line().setRate(4.0 * sites.blockBytes * sites.copiesFor(far));
        sites.order(30);
        far.line().setRate(sites.bitsASecond);
        check(sites, "an overload", 30, 125);

        Runnable reconnect = sites.cutOff(far);
        sites.order(40);
        reconnect.run();
        check(sites, "an outage", 40, 125);
    }

    /** An overload of a site's own line is left out, because its peers then wait for each other on purpose. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void rightLabelsDelayNoBlockByMoreThanFiveSeconds(long seed) {
        SiteFaults.compare(seed, Fault.SLOW_STREAM, Fault.OUTAGE);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void peersThatPullAreSentNoFurtherCopyWithoutAnyLabel(long seed) {
        SitesNetwork sites = new SitesNetwork(seed, Supply.EVERY_PEER_PULLS, false);

        sites.order(20);

        check(sites, "a sound line", 20, 110);
    }

    private static void check(SitesNetwork sites, String phase, int blocks, int percent) {
        sites.scenario.allBlocksArriveWithin(Duration.ofMinutes(1));
        sites.scenario.network().run(Duration.ofSeconds(5));
        Site far = sites.troubled();
        assertThat(100 * far.line().takeCarried() / blocks / sites.blockBytes / sites.copiesFor(far))
                .as("the percentage of the needed bytes after %s, of %s", phase, sites)
                .isLessThanOrEqualTo(percent);
        for (Site other : sites.sites) {
            if (!other.equals(far)) {
                assertThat(sites.longestDelayAt(other))
                        .as("another site's delay during %s, of %s", phase, sites)
                        .isLessThan(sites.timeOnLine(other).plusMillis(50));
            }
        }
    }

    /** The burst overflows the sender's queue. Later blocks then keep the link busy, and must not excuse the dropped ones. */
    @ParameterizedTest
    @ValueSource(doubles = {10e6, 15e6, 50e6})
    void aFollowerKeepsCommittingAfterABurst(double bitsASecond) {
        Line line = new Line(Duration.ofMillis(100), bitsASecond, 1_000_000, 40, 1, 2, false);
        Scenario scenario = Scenario.runningOn(1, line.peers(), line.conditions());
        SimulatedNetwork network = scenario.network();
        network.run(Duration.ofSeconds(10));
        SimulatedPeer leader = scenario.leader(ORG1);
        SimulatedPeer follower = scenario.peer(scenario.peer(0).equals(leader) ? 1 : 0);
        network.observe(traffic::see);

        scenario.orderOfSize(line.burst(), line.blockBytes());
        int later = 70;
        for (int block = 0; block < later; block += 7) {
            long before = follower.height();
            for (int step = 0; step < 7; step++) {
                scenario.orderOfSize(1, line.blockBytes());
                network.run(Duration.ofMillis(1500));
            }
            assertThat(follower.height()).as("the height ten seconds later").isGreaterThan(before);
        }

        scenario.allBlocksArriveWithin(Duration.ofSeconds(5));
        assertThat(traffic.pushed() + traffic.transferred()).isLessThanOrEqualTo((line.burst() + later) * 105 / 100);
    }
}
