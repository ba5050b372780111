package dev.grapevine.peer;

import static dev.grapevine.node.Await.eventually;
import static dev.grapevine.peer.TestNetwork.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.channel.ChannelPeer;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class RetentionTest {
    @Test
    void aPeerPrunesByItsRetentionAnnouncesItsFirstBlockAndKeepsCommitting(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            String first = TestNetwork.freeAddress();
            GossipPeer whole = network.start(network.options(0, first));
            PeerOptions usual = network.options(1, TestNetwork.freeAddress(), first);
            PeerOptions options = usual.with("ledger.retention.blocks", 2);
            GossipPeer pruned = network.start(options);
            whole.join(network.genesis).join().value();
            pruned.join(network.genesis).join().value();
            for (int block = 1; block <= 4; block++) {
                network.submit("block " + block);
            }

            eventually(() -> {
                pruned.parts().maintenance().pruning().applyRetention();
                assertThat(whole.peers(CHANNEL).join())
                        .map(ChannelPeer::firstBlock)
                        .containsExactly(3L);
            });
            network.submit("block 5");

            eventually(() -> assertThat(pruned.block(CHANNEL, 5).join())
                    .isPresent()
                    .isEqualTo(whole.block(CHANNEL, 5).join()));
            assertThatThrownBy(pruned.block(CHANNEL, 2)::join).hasMessageContaining("starts at a later block");
            pruned.close();
            assertThatThrownBy(() -> StoppedPeer.change(options, peer -> peer.rollback("mychannel", 4)))
                    .hasMessageEndingWith("[mychannel] that were bootstrapped from snapshot or pruned");
        }
    }

    @Test
    void aNewPeerCatchesUpFromAnArchive(@TempDir Path folder) throws Exception {
        try (TestNetwork network = new TestNetwork(folder)) {
            String first = TestNetwork.freeAddress();
            GossipPeer pruned = network.start(network.options(0, first)
                    .with("ledger.retention.blocks", 2)
                    .with("ledger.retention.archiveDir", folder.resolve("archive")));
            pruned.join(network.genesis).join().value();
            for (int block = 1; block <= 4; block++) {
                network.submit("block " + block);
            }
            eventually(() -> {
                pruned.parts().maintenance().pruning().applyRetention();
                assertThat(pruned.parts()
                                .channels()
                                .open()
                                .require(CHANNEL.name())
                                .chain()
                                .first())
                        .isEqualTo(3);
            });

            GossipPeer fresh = network.start(network.options(1, TestNetwork.freeAddress(), first)
                    .with("peer.gossip.useLeaderElection", false)
                    .with("peer.gossip.orgLeader", false)
                    .with("peer.gossip.state.ordererFallback", false));
            fresh.join(network.genesis).join().value();

            eventually(() -> assertThat(fresh.block(CHANNEL, 4).join()).isPresent());
            assertThat(pruned.block(CHANNEL, 1).join())
                    .isPresent()
                    .isEqualTo(fresh.block(CHANNEL, 1).join());
        }
    }
}
