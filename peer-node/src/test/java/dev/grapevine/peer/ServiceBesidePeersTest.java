package dev.grapevine.peer;

import static dev.grapevine.peer.TestNetwork.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.gossipservice.FileLedger;
import dev.grapevine.gossipservice.GossipService;
import dev.grapevine.gossipservice.MemoryLedger;
import dev.grapevine.node.Await;
import dev.grapevine.proto.health.HealthFinding;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gossip service and whole peers supply each other with blocks. */
@Tag("system")
class ServiceBesidePeersTest {
    @TempDir
    Path directory;

    @Test
    void itLeadsAloneAndServesALaterPeerFromTheApplicationsLedger() throws Exception {
        String address = TestNetwork.freeAddress();
        try (TestNetwork network = new TestNetwork(directory);
                FileLedger ledger = FileLedger.open(directory.resolve("blocks"));
                GossipService service = network.service(0, address).start().join()) {
            service.join(network.genesis, ledger).join().value();
            List.of("a", "b", "c").forEach(network::submit);
            Await.until(
                    "the service leads and has all blocks",
                    () -> ledger.height() == 4 && service.leader(CHANNEL).join().equals(Optional.of(service.pkiId())));
            network.stopOrderer();

            GossipPeer peer = network.start(network.options(1, TestNetwork.freeAddress(), address));
            peer.join(network.genesis).join().value();

            Await.until(
                    "the peer has caught up", () -> peer.height(CHANNEL).join().equals(Optional.of(4L)));
            Await.eventually(() -> assertThat(service.peers(CHANNEL).join())
                    .extracting(ChannelPeer::ledgerHeight)
                    .containsExactly(4L));
            assertThat(peer.findings().join())
                    .noneMatch(finding -> finding.name().contains("differ"));
        }
    }

    @Test
    @Tag("full")
    void aLeaderWhoseLedgerHangsStarvesNobodyAndLosesNoBlock() throws Exception {
        String address = TestNetwork.freeAddress();
        MemoryLedger ledger = new MemoryLedger();
        try (TestNetwork network = new TestNetwork(directory);
                GossipService service = network.service(0, address).start().join()) {
            service.join(network.genesis, ledger).join().value();
            Await.until(
                    "the service leads", () -> service.leader(CHANNEL).join().isPresent());
            GossipPeer peer = network.start(network.options(1, TestNetwork.freeAddress(), address));
            peer.join(network.genesis).join().value();
            // These are more blocks than the pipeline and its buffer hold.
            int blocks = 1300;

            synchronized (ledger) {
                IntStream.range(1, blocks).forEach(number -> network.submit("transaction " + number));
                Await.until(
                        "the peer has all blocks",
                        () -> peer.height(CHANNEL).join().orElseThrow() == blocks);
                Await.eventually(() -> assertThat(service.findings().join())
                        .extracting(HealthFinding::name)
                        .contains("ledger_slow"));
                assertThat(service.height(CHANNEL).join()).contains(1L);
            }

            Await.until("the service has all blocks", () -> ledger.height() == blocks);
            Await.eventually(() -> assertThat(service.findings().join())
                    .extracting(HealthFinding::name)
                    .doesNotContain("ledger_slow"));
        }
    }
}
