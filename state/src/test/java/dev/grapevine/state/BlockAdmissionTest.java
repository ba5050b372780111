package dev.grapevine.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.StateTransferKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Blocks enter the buffer, or have to wait. */
class BlockAdmissionTest {
    private final Network network = new Network(1, Chain.of(300));
    private final List<Integer> welcomed = new ArrayList<>();

    @Test
    void refusesGossipedBlocksThatAreOldOrTooFarAhead() {
        Network longer = new Network(1, Chain.of(600));
        Peer peer = longer.peer("peer", 10);

        assertThat(peer.pipeline.gossipLimit()).isEqualTo(522);
        assertThat(peer.pipeline.addGossiped(longer.chain.block(9), Peer.SENDER))
                .isFalse();
        assertThat(peer.pipeline.addGossiped(longer.chain.block(522), Peer.SENDER))
                .isFalse();
        assertThat(peer.pipeline.addGossiped(longer.chain.block(521), Peer.SENDER))
                .isTrue();

        assertThat(peer.numbers.value("gossip_state_blocks_refused", "old")).isEqualTo(1);
        assertThat(peer.numbers.value("gossip_state_blocks_refused", "too_far_ahead"))
                .isEqualTo(1);
    }

    @Test
    void aBlockThatIsVerifiedAfterTheChannelWasLeftBringsNoSeriesBack() {
        Peer peer = network.peer("peer", 1);
        peer.pipeline.stop();

        assertThat(peer.pipeline.addGossiped(network.chain.block(1), Peer.SENDER))
                .isFalse();

        assertThat(peer.numbers.value("gossip_state_blocks_refused", "halted")).isZero();
    }

    @Test
    void holdsTheOrderersStreamBackWhenTheBufferIsFullAndLetsItGoOnWithRoom() {
        Peer peer = network.peer("peer", 1);
        for (int number = 2; number <= 43; number++) {
            int delivered = number;
            peer.pipeline.addDelivered(network.chain.block(number), () -> welcomed.add(delivered));
        }
        assertThat(welcomed).hasSize(41).doesNotContain(43);

        peer.pipeline.addDelivered(network.chain.block(1), () -> welcomed.add(1));
        network.time.runFor(Duration.ofMillis(100));

        assertThat(welcomed).hasSize(43);
        assertThat(peer.height()).isEqualTo(44);
    }

    @Test
    void asksForTheNextBlockOnlyWhenTheLastIsDurableWhileOtherChannelsHaveAllTheMemory() {
        Peer peer = network.peer("peer", 1);
        peer.waiting.take(MemoryBudget.AMPLE.ofEachKind());

        peer.pipeline.addDelivered(network.chain.block(1), () -> welcomed.add(1));
        assertThat(welcomed).isEmpty();

        network.time.runFor(Duration.ofMillis(100));
        assertThat(peer.height()).isEqualTo(2);
        assertThat(welcomed).containsExactly(1);
    }

    @Test
    void letsTheOrderersBlocksInWhileGossipCompetes() {
        Peer peer = network.peer("peer", 1);
        peer.node.execute(() -> deliverFrom(peer, 1));
        for (int burst = 0; burst < 300; burst += 10) {
            for (int number = burst; number < Math.min(300, burst + 40); number++) {
                peer.gossip(number);
            }
            network.time.runFor(Duration.ofMillis(3));
        }
        network.time.runFor(Duration.ofSeconds(1));

        assertThat(peer.height()).isEqualTo(300);
        assertThat(welcomed).hasSize(299);
    }

    private void deliverFrom(Peer peer, int number) {
        if (number < 300) {
            peer.pipeline.addDelivered(network.chain.block(number), () -> {
                welcomed.add(number);
                peer.node.execute(() -> deliverFrom(peer, number + 1));
            });
        }
    }

    @Test
    void dropsOrderersBlocksInsteadOfWaitingInTheNonBlockingMode() {
        Peer peer =
                network.peer("peer", 1, SettingValues.DEFAULTS.with(StateTransferKeys.NON_BLOCKING_COMMIT_MODE, true));

        peer.pipeline.addDelivered(network.chain.block(50), () -> welcomed.add(50));

        assertThat(welcomed).containsExactly(50);
        assertThat(peer.numbers.value("gossip_state_blocks_refused", "too_far_ahead"))
                .isEqualTo(1);
    }

    @Test
    void takesNothingMoreOnceStopped() {
        Peer peer = network.peer("peer", 1);
        peer.pipeline.stop();

        assertThat(peer.pipeline.addGossiped(network.chain.block(1), Peer.SENDER))
                .isFalse();
    }
}
