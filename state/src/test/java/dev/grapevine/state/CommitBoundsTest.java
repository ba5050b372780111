package dev.grapevine.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.VerifiedBlock;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The pipeline's memory, retries and waiting are bounded, however the ledger behaves. */
class CommitBoundsTest {
    private final Network network = new Network(1, Chain.of(1100));
    private final Peer peer = network.peer("peer", 1);
    private final long free = peer.waiting.limit(0);

    private void deliver(int first, int last) {
        for (int number = first; number <= last; number++) {
            VerifiedBlock block = network.chain.block(number);
            peer.node.execute(() -> peer.pipeline.addDelivered(block, () -> {}));
            network.time.runFor(Duration.ofMillis(1));
        }
    }

    private void run(int seconds) {
        network.time.runFor(Duration.ofSeconds(seconds));
    }

    @Test
    void aSlowLedgerGetsAtMost1024BlocksAtOnceAndTheirMemoryReturns() {
        assertThat(peer.numbers.value("gossip_state_height")).isOne();
        peer.ledger.syncIn(Duration.ofSeconds(10));
        deliver(1, 1030);
        assertThat(peer.numbers.value("gossip_payload_buffer_size")).isEqualTo(6);
        assertThat(peer.waiting.limit(0)).isLessThan(free);

        run(40);
        assertThat(peer.height()).isEqualTo(1031);
        assertThat(peer.waiting.limit(0)).isEqualTo(free);
    }

    @Test
    void aStopReturnsTheMemoryOfAppendedAndBufferedBlocksOnce() {
        deliver(1, 1);
        run(1);
        peer.ledger.syncIn(Duration.ofSeconds(10));
        deliver(2, 3);
        deliver(5, 6);

        peer.pipeline.stop();

        assertThat(peer.waiting.limit(0)).isEqualTo(free);
    }

    @Test
    void aLedgerHangsAfterThirtySecondsWithABlockAndWithoutACommit() {
        run(100);
        assertThat(peer.pipeline.canCommit()).isTrue();
        peer.ledger.syncIn(Duration.ofSeconds(40));
        deliver(1, 2);

        run(29);
        assertThat(peer.pipeline.canCommit()).isTrue();
        run(2);
        assertThat(peer.pipeline.canCommit()).isFalse();
        run(10);
        assertThat(peer.pipeline.canCommit()).isTrue();
    }

    @Test
    void thePausesBetweenRetriesDouble() {
        peer.ledger.failWith(new IOException("no space left on device"));
        deliver(1, 1);
        run(1 + 2 + 4 + 1);
        peer.ledger.failWith(null);

        run(6);
        assertThat(peer.committed).isEmpty();
        run(2);
        assertThat(peer.committed).containsExactly(1L);
    }

    @Test
    void aBlockThatIsStoredDespiteAReportedFailureIsNotGivenAgain() {
        peer.ledger.failWith(new IOException("the sync has failed"));
        deliver(1, 1);
        network.time.runFor(Duration.ofMillis(100));
        peer.ledger.failWith(null);
        peer.ledger.append(network.chain.block(1), failure -> {});
        deliver(2, 2);

        run(2);

        assertThat(peer.committed).containsExactly(1L, 2L);
        assertThat(peer.ledger.outOfOrder()).isZero();
    }

    @Test
    void onlyABlockAboveTheLargestSizeHaltsTheChannel() {
        peer.largestBlock = network.chain.bytes(1).size();
        deliver(1, 1);
        peer.largestBlock = network.chain.bytes(2).size() - 1L;
        deliver(2, 2);
        run(1);

        assertThat(peer.height()).isEqualTo(2);
        assertThat(peer.pipeline.haltReason().orElseThrow()).contains("heap");
    }
}
