package dev.grapevine.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.settings.StateTransferKeys;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LargeBlockTest {
    private final Network network = new Network(1, Chain.ofBlocksOf(LargeArrays.LARGE, 3));
    private final Peer peer = network.peer("peer", 1);

    @Test
    void aBlockThatIsTooLargeHaltsTheChannelWhichThenHoldsNoMemory() {
        peer.largestBlock = 3 << 20;
        peer.node.execute(() -> {
            peer.pipeline.addDelivered(network.chain.block(1), () -> {});
            peer.pipeline.addDelivered(network.chain.block(2), () -> {});
        });
        network.time.runFor(Duration.ofSeconds(1));

        assertThat(peer.committed).isEmpty();
        assertThat(peer.pipeline.haltReason().orElseThrow())
                .startsWith(
                        "block 1 has 4.0 MiB, but this peer's heap holds blocks of at most 3.0 MiB; that size needs -Xmx64m");
        assertThat(peer.waiting.limit(0)).isEqualTo(MemoryBudget.AMPLE.ofEachKind() / 2);
    }

    @Test
    void aBlockThatCannotBeReceivedIsReportedUntilAnotherOrdererDeliversIt() {
        peer.pipeline.cannotReceive(1, 99 << 20);
        assertThat(peer.pipeline.haltReason().orElseThrow()).contains("-Xmx512m");

        peer.gossip(1);
        network.time.runFor(Duration.ofSeconds(1));
        assertThat(peer.pipeline.haltReason()).isEmpty();
    }

    @Test
    void stateTransferTakesALargeBlockThatArrivesAfterTheTimeout() {
        network.peer("source", 3);
        peer.slowness = StateTransferKeys.RESPONSE_TIMEOUT.defaultValue().plusSeconds(2);
        network.start();

        assertThat(network.allReach(3, Duration.ofMinutes(2))).isTrue();
    }
}
