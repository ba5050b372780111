package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.peer.TestNetwork.CHANNEL;
import static dev.grapevine.proto.health.Provoked.assertRaised;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.proto.health.Provokes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.orderer.ConsensusType;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Brings about the conditions in which a peer gets no more blocks, and follows the remedies that it names. */
@Tag("system")
class ReplicationRemediesTest {
    @AutoClose
    private final TestNetwork network;

    private final String address = TestNetwork.freeAddress();
    private final PeerOptions leading;

    ReplicationRemediesTest(@TempDir Path directory) throws IOException {
        network = new TestNetwork(directory);
        leading = network.options(0, address)
                .with(Map.of("peer.gossip.useLeaderElection", false, "peer.gossip.orgLeader", true));
    }

    private static void awaitCondition(GossipPeer peer, Condition condition) {
        eventually(() -> assertThat(peer.health().join())
                .map(FailedCheck::reason)
                .singleElement()
                .asString()
                .startsWith(condition.phrase()));
        assertRaised(condition.label(), peer.findings().join());
    }

    private static void awaitRecovery(GossipPeer peer, long height) {
        eventually(() -> {
            assertThat(peer.ledger(CHANNEL).height()).isEqualTo(height);
            assertThat(peer.health().join()).isEmpty();
        });
    }

    @Test
    @Provokes("halted")
    void aPeerWithAnotherChainIsUnjoinedAndJoinedAgain() throws IOException {
        Block other = network.genesis(CHANNEL, List.of(network.org1.asPeers(address)));
        try (GossipPeer peer = network.start(leading)) {
            peer.join(other).join().value();
            network.submit("block 1");
            awaitCondition(peer, Condition.HALTED);
            assertThat(peer.health().join().toString()).contains("does not continue this peer's chain");

            peer.leave(CHANNEL).join().value();
            assertThat(peer.join(network.genesis).join().rejection().detail()).contains("'peer node unjoin'");
        }

        StoppedPeer.change(leading, peer -> peer.unjoin(CHANNEL.name()));

        GossipPeer peer = network.start(leading);
        peer.join(network.genesis).join().value();
        awaitRecovery(peer, 2);
    }

    @Test
    @Provokes("unserved")
    @Tag("full")
    void aFollowerWhoseBlocksNobodyServesIsUnjoinedAndJoinedFromASnapshot() throws IOException {
        GossipPeer leader = network.start(leading);
        leader.join(network.genesis).join().value();
        network.submit("block 1");
        network.submit("block 2");
        awaitRecovery(leader, 3);
        TakenOverPeer.awaitQuiet(leader);
        Path snapshot = leader.admin().snapshot(CHANNEL).join();
        leader.admin().prune(CHANNEL, 1).join();
        // The restart empties the leader's gossip store, from which the follower could pull the pruned block.
        leader.close();
        network.start(leading);
        PeerOptions following = network.options(1, TestNetwork.freeAddress(), address)
                .with("peer.gossip.useLeaderElection", false)
                .with("peer.gossip.state.ordererFallback", false);
        try (GossipPeer follower = network.start(following)) {
            follower.join(network.genesis).join().value();
            awaitCondition(follower, Condition.UNSERVED);
        }

        StoppedPeer.change(following, peer -> peer.unjoin(CHANNEL.name()));

        GossipPeer follower = network.start(following);
        follower.join(snapshot).join().value();
        network.submit("block 3");
        awaitRecovery(follower, 4);
    }

    @Test
    @Provokes("maintenance")
    void aPeerResumesWhenTheOrderingServiceLeavesMaintenanceMode() throws IOException {
        GossipPeer peer = network.start(leading);
        peer.join(network.genesis).join().value();

        changeState(network.genesis, ConsensusType.State.STATE_MAINTENANCE);
        awaitCondition(peer, Condition.MAINTENANCE);
        eventually(() -> assertThat(peer.block(CHANNEL, 1).join()).isPresent());

        changeState(peer.block(CHANNEL, 1).join().orElseThrow(), ConsensusType.State.STATE_NORMAL);
        network.submit("block 3");
        awaitRecovery(peer, 4);
    }

    private void changeState(Block configBlock, ConsensusType.State state) throws IOException {
        ChannelConfig current =
                ChannelConfig.ofBlock(configBlock, SignatureProvider.fastest()).value();
        ConfigGroup channel = current.message().getChannelGroup();
        ConfigGroup orderer = channel.getGroupsOrThrow("Orderer");
        ConfigValue before = orderer.getValuesOrThrow("ConsensusType");
        ConfigValue after = before.toBuilder()
                .setValue(ConsensusType.parseFrom(before.getValue()).toBuilder()
                        .setState(state)
                        .build()
                        .toByteString())
                .build();
        ConfigGroup changed =
                orderer.toBuilder().putValues("ConsensusType", after).build();
        network.submit(
                current, channel.toBuilder().putGroups("Orderer", changed).build());
    }
}
