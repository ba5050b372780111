package dev.grapevine.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.memory.MemoryNetwork;
import dev.grapevine.comm.memory.NetworkModel;
import dev.grapevine.comm.memory.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Discovery over the production links and their handshakes, in virtual time. */
class OverRealLinksTest {
    private final VirtualTime time = new VirtualTime(1);
    private final CuttableModel model = new CuttableModel();
    private final MemoryNetwork network = new MemoryNetwork(model);

    /** A network that a test can cut in two. */
    private static final class CuttableModel implements NetworkModel {
        private BiPredicate<String, String> cut = (from, to) -> false;

        @Override
        public Duration latency(Place from, Place to, int bytes) {
            return Duration.ofMillis(2);
        }

        @Override
        public boolean isReachable(Place from, Place to) {
            return !cut.test(from.address(), to.address());
        }
    }

    private boolean settles(List<LinkedNode> nodes, Duration limit) {
        return time.runUntil(() -> nodes.stream().allMatch(node -> node.seesAll(nodes)), limit);
    }

    @Test
    void peersFindEachOtherOverTheirLinksAndAgainAfterAPartition() {
        List<LinkedNode> nodes = IntStream.range(0, 12)
                .mapToObj(i -> new LinkedNode(time, network, "n" + i))
                .toList();

        assertThat(settles(nodes, Duration.ofSeconds(20))).isTrue();

        BiPredicate<String, String> across = (from, to) -> isLow(from) != isLow(to);
        model.cut = across;
        network.breakStreams(across);
        time.runFor(Duration.ofMinutes(2));
        assertThat(nodes).allMatch(node -> node.discovery.membership().alive().size() == 5);

        model.cut = (from, to) -> false;
        assertThat(settles(nodes, Duration.ofSeconds(60))).isTrue();
    }

    @Test
    void bothNeighboursKnowTheirRoundTripAlthoughOnlyOneProbes() {
        List<LinkedNode> nodes = IntStream.range(0, 4)
                .mapToObj(i -> new LinkedNode(time, network, "n" + i))
                .toList();

        time.runFor(Duration.ofSeconds(20));

        for (LinkedNode node : nodes) {
            assertThat(node.discovery.membership().alive())
                    .map(member -> node.discovery
                            .membership()
                            .roundTripTo(member.pkiId())
                            .orElseThrow())
                    .hasSize(3)
                    .containsOnly(Duration.ofMillis(4));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aNewcomerKnowsOldMembersAtOnceOnlyIfTheyStillPublishTheirCertificates(boolean arePublished) {
        List<LinkedNode> nodes = new ArrayList<>();
        for (String name : List.of("n0", "n1", "n2", "n3")) {
            time.runFor(Duration.ofMinutes(2));
            nodes.forEach(old -> old.loop.execute(() -> old.discovery.updateMetadata(ByteString.copyFromUtf8(name))));
            time.runFor(Duration.ofSeconds(10));
            DiscoveryConfig config = DiscoveryConfig.of(SettingValues.DEFAULTS
                    .with(MembershipKeys.ENDPOINT, name + ":7051")
                    .with(MembershipKeys.BOOTSTRAP, List.of("n0:7051")));
            nodes.add(new LinkedNode(
                    time,
                    network,
                    name,
                    name + ":7051",
                    arePublished
                            ? DiscoveryConfig.of(config.values()
                                    .with(MembershipKeys.PUBLISH_CERT_PERIOD, Duration.ofNanos(Long.MAX_VALUE)))
                            : config));
        }

        time.runFor(Duration.ofMillis(100));

        assertThat(nodes.get(3).seesAll(nodes)).isEqualTo(arePublished);
    }

    @Test
    void aGoPeerThatTakesAMembersPlaceUnnoticedAndKnowsNobodyIsIntroduced() {
        LinkedNode staying = new LinkedNode(time, network, "n0");
        LinkedNode replaced = new LinkedNode(time, network, "n1");
        assertThat(settles(List.of(staying, replaced), Duration.ofSeconds(20))).isTrue();

        replaced.transport.close();
        replaced.loop.stop();
        LinkedNode goPeer = new LinkedNode(time, network, "n1", false);

        assertThat(settles(List.of(staying, goPeer), Duration.ofSeconds(20))).isTrue();
        assertThat(time.runUntil(() -> staying.discovery.membership().extended().isEmpty(), Duration.ofSeconds(1)))
                .isTrue();
    }

    private static boolean isLow(String address) {
        return Integer.parseInt(address.substring(1, address.indexOf(':'))) < 6;
    }

    @Test
    void peersKeepSeeingEachOtherWhileTheirLinksBreakAgainAndAgain() {
        List<LinkedNode> nodes = IntStream.range(0, 6)
                .mapToObj(i -> new LinkedNode(time, network, "n" + i))
                .toList();
        assertThat(settles(nodes, Duration.ofSeconds(20))).isTrue();

        for (int i = 0; i < 10; i++) {
            network.breakStreams((from, to) -> true);
            time.runFor(Duration.ofSeconds(7));
        }

        assertThat(settles(nodes, Duration.ofSeconds(15))).isTrue();
    }
}
