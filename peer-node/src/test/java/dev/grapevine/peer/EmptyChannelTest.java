package dev.grapevine.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.node.Await;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class EmptyChannelTest {
    @TempDir
    Path folder;

    /** A read that creates the other column families would flush the ledger too. */
    @Test
    void hasNoTableFilesUntilItsSecondBlock() throws Exception {
        assumeTrue(ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                && system.getMaxFileDescriptorCount() >= 20_000);
        try (TestNetwork network = new TestNetwork(folder)) {
            PeerOptions options = network.options(0, TestNetwork.freeAddress());
            Path chain = LedgerFile.DATABASE.in(options.nodeOptions().storage(), TestNetwork.CHANNEL);
            GossipPeer first = network.start(options);
            first.join(network.genesis).join().value();
            awaitHeight(first, 1);
            first.close();

            GossipPeer second = network.start(options);
            awaitHeight(second, 1);
            assertThat(FileLookup.names(chain)).noneMatch(name -> name.endsWith(".sst"));

            network.submit("first");
            awaitHeight(second, 2);
            assertThat(FileLookup.names(chain)).anyMatch(name -> name.endsWith(".sst"));
        }
    }

    private static void awaitHeight(GossipPeer peer, long height) {
        Await.until("height " + height, () -> peer.ledger(TestNetwork.CHANNEL).height() == height);
    }
}
