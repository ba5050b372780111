package dev.grapevine.peer;

import static dev.grapevine.node.Eventually.eventually;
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
            PeerOptions options = usual.with("ledger.retention.blocks", 2)
                    .with("ledger.retention.archiveDir", folder.resolve("archive"));
            GossipPeer pruned = network.start(options);
            whole.join(network.genesis).join().value();
            pruned.join(network.genesis).join().value();
            for (int block = 1; block <= 4; block++) {
                network.submit("block " + block);
            }

            eventually(() -> {
                pruned.parts().pruning().applyRetention();
                assertThat(whole.peers(CHANNEL).join())
                        .map(ChannelPeer::firstBlock)
                        .containsExactly(3L);
            });
            network.submit("block 5");

            eventually(() -> assertThat(pruned.block(CHANNEL, 5).join())
                    .isPresent()
                    .isEqualTo(whole.block(CHANNEL, 5).join()));
            assertThat(pruned.block(CHANNEL, 2).join()).isEmpty();
            assertThat(folder.resolve("archive/mychannel/2.block")).exists();
            pruned.close();
            assertThatThrownBy(() -> StoppedPeer.change(options, peer -> peer.rollback("mychannel", 4)))
                    .hasMessageEndingWith("[mychannel] that were bootstrapped from snapshot or pruned");
        }
    }
}
