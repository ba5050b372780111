package dev.grapevine.simulation;

import static dev.grapevine.simulation.Scenario.ORG1;
import static dev.grapevine.simulation.Scenario.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.ChannelKeys;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.RecordedNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The blocks of a real Fabric channel, five configurations among them, come from its ordering service to one peer, and by each
 * of Fabric's three ways alone, or by our tree, to all others. Identities, signatures and policies are the real ones.
 */
@Tag("slow")
@Tag("full")
class FabricChannelTest {
    private static final int LAST_BLOCK = 31;

    /** Within the validity of the recorded certificates. */
    private static final Instant NEW_YEAR = Instant.parse("2027-01-01T00:00:00Z");

    private final BlockTraffic traffic = new BlockTraffic();
    private SimulatedNetwork network;

    @BeforeEach
    void theRecordedNetwork() {
        network = new SimulatedNetwork(
                new VirtualTime(31, NEW_YEAR),
                new ChannelId("lab"),
                RecordedNetwork.block(0),
                new FabricCredentials(RecordedNetwork.material(Path.of("target"))));
        network.observe(traffic::see);
    }

    /** Three peers of Org1, of which the first has the ordering service to itself. */
    private List<SimulatedPeer> threePeers(UnaryOperator<SettingValues> adjust) {
        List<SimulatedPeer> peers = network.addPeers(ORG1, 3, settings -> adjust.apply(leadingIfFirst(settings)));
        assertThat(network.runUntil(network::isComplete, Duration.ofMinutes(1))).isTrue();
        return peers;
    }

    private static SettingValues leadingIfFirst(SettingValues settings) {
        boolean first = settings.get(MembershipKeys.ENDPOINT).startsWith("peer0.org1");
        return settings.with(ElectionKeys.USE_LEADER_ELECTION, false).with(ElectionKeys.ORG_LEADER, first);
    }

    private void order(int first, int last) {
        for (int number = first; number <= last; number++) {
            network.order(RecordedNetwork.block(number));
        }
    }

    private void allBlocksArrive(Duration limit) {
        assertThat(network.runUntil(network::allHaveEverything, limit))
                .as(
                        "heights %s",
                        network.peers().stream().map(SimulatedPeer::height).toList())
                .isTrue();
        assertThat(network.ordered()).isEqualTo(LAST_BLOCK + 1);
        assertThat(network.peers())
                .allSatisfy(peer -> assertThat(
                                peer.channel().orElseThrow().settings().block())
                        .isEqualTo(LAST_BLOCK));
    }

    @Test
    void arriveByPush() {
        threePeers(settings -> settings.with(StateTransferKeys.CHANNEL_SIZE, 0).with(ExtensionKeys.EXTENSIONS, false));

        orderOneAfterTheOther();

        allBlocksArrive(Duration.ofMillis(200));
        assertThat(traffic.pushed()).isPositive();
        assertThat(traffic.pulled() + traffic.transferred()).isZero();
    }

    private void orderOneAfterTheOther() {
        for (int number = 1; number <= LAST_BLOCK; number++) {
            order(number, number);
            network.run(Duration.ofMillis(100));
        }
    }

    @Test
    void arriveOnceAtEachAlongATree() {
        threePeers(settings -> settings);

        orderOneAfterTheOther();

        allBlocksArrive(Duration.ofMillis(200));
        assertThat(traffic.pushed()).isEqualTo(2 * LAST_BLOCK);
        assertThat(traffic.pulled() + traffic.transferred()).isZero();
    }

    @Test
    void arriveByPullAlone() {
        List<SimulatedPeer> peers =
                threePeers(settings -> settings.with(ChannelKeys.MAX_BLOCK_COUNT_TO_STORE, LAST_BLOCK + 1)
                        .with(StateTransferKeys.CHANNEL_SIZE, 0)
                        .with(ExtensionKeys.EXTENSIONS, false));

        for (int first = 1; first <= LAST_BLOCK; first += 16) {
            network.partition(peers.subList(0, 1));
            order(first, Math.min(first + 15, LAST_BLOCK));
            network.run(Duration.ofSeconds(1));
            assertThat(peers.get(0).height()).isEqualTo(network.ordered());
            network.heal();
            network.run(Duration.ofSeconds(20));
        }

        allBlocksArrive(Duration.ofSeconds(20));
        assertThat(traffic.pulled()).isPositive();
        assertThat(traffic.pushed() + traffic.transferred()).isZero();
    }

    @Test
    void arriveByStateTransferAloneAndInTheOtherOrganisationToo() {
        network.addPeers(ORG1, 3, settings -> leadingIfFirst(settings).with(DeliveryKeys.BLOCK_GOSSIP_ENABLED, false));
        network.peers().get(0).listenAlsoAt("localhost:17151");
        network.addPeers(ORG2, 1, settings -> settings.with(ElectionKeys.USE_LEADER_ELECTION, false));
        assertThat(network.runUntil(network::isComplete, Duration.ofMinutes(2))).isTrue();

        order(1, LAST_BLOCK);

        allBlocksArrive(Duration.ofMinutes(1));
        assertThat(traffic.transferred()).isPositive();
        assertThat(traffic.pushed() + traffic.pulled()).isZero();
    }
}
