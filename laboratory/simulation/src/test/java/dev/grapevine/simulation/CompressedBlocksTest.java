package dev.grapevine.simulation;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.ExtensionKeys;
import java.time.Duration;
import java.util.Collections;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Blocks that shrink to a quarter, as real ones do. Every commit is compared with the ordered block. */
class CompressedBlocksTest {
    private static final int PEERS = 8;
    private static final int BLOCKS = 10;
    private static final int BYTES = 40_000;

    private final Scenario scenario = Scenario.running(1, PEERS);
    private final Random random = new Random(1);

    private void order() {
        for (int block = 0; block < BLOCKS; block++) {
            byte[] noise = new byte[BYTES / 4];
            random.nextBytes(noise);
            scenario.order(ByteString.copyFrom(Collections.nCopies(4, ByteString.copyFrom(noise))));
        }
        scenario.allBlocksArriveWithin(Duration.ofSeconds(30));
    }

    /** The bytes that all peers have sent, in copies of the uncompressed chain. */
    private double sent() {
        return scenario.peers().stream()
                        .mapToLong(peer -> peer.traffic().blockBytes())
                        .sum()
                / (double) (BLOCKS * BYTES);
    }

    @Test
    void theTreeAndStateTransferSendAQuarterOfTheBytes() {
        order();
        double spread = sent();
        assertThat(spread / (PEERS - 1)).isBetween(0.25, 0.3);

        scenario.network().addPeer(ORG1, PEERS, settings -> settings).start();
        scenario.allBlocksArriveWithin(Duration.ofSeconds(30));
        assertThat(sent() - spread).isBetween(0.25, 0.33);
    }

    @Test
    void peersWithoutCompressionOrExtensionsTakePart() {
        scenario.network()
                .addPeer(ORG1, PEERS, settings -> settings.with(ExtensionKeys.EXTENSIONS, false))
                .start();
        scenario.network()
                .addPeer(ORG1, PEERS + 1, settings -> settings.with(ExtensionKeys.COMPRESS_BLOCKS, false))
                .start();
        scenario.settles();

        order();

        assertThat(scenario.peers())
                .allSatisfy(peer -> assertThat(peer.meters().count("gossip_rejected", "reason", "malformed-envelope"))
                        .isZero());
    }
}
