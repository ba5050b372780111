package dev.grapevine.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.crypto.BlockVerification;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.metrics.RejectionLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** From the buffer to the ledger, and what stops it. */
class CommitPipelineTest {
    private final Network network = new Network(1, Chain.of(200, 5, 6));
    private final Peer peer = network.peer("peer", 1);

    private void deliver(int first, int last) {
        for (int number = first; number <= last; number++) {
            VerifiedBlock block = network.chain.block(number, peer.inForce());
            peer.node.execute(() -> peer.pipeline.addDelivered(block, () -> {}));
            network.time.runFor(Duration.ofMillis(1));
        }
    }

    private void settle() {
        network.time.runFor(Duration.ofMillis(200));
    }

    @Test
    void theLedgerLearnsTheArrivalOfTheCopyThatItGets() {
        Peer ahead = network.peer("ahead", 2);
        List<Ledger.Arrival> arrivals = new ArrayList<>();
        peer.ledger.onArrival(arrivals::add);
        peer.pipeline.nameSenders(sender -> sender.equals(ahead.id) ? "ahead" : "pusher", () -> "orderer");

        peer.gossip(2);
        deliver(2, 3);
        ahead.announce();
        network.time.runFor(Duration.ofSeconds(5));

        assertThat(arrivals)
                .extracting(arrival -> arrival.source() + " " + arrival.sender())
                .containsExactly("STATE_TRANSFER ahead", "GOSSIP pusher", "ORDERING_SERVICE orderer");
        assertThat(arrivals.get(0).peer()).isEqualTo(ahead.id);
        assertThat(peer.pipeline.newestArrivals())
                .isEqualTo(Map.of(1L, arrivals.get(0), 2L, arrivals.get(1), 3L, arrivals.get(2)));
        assertThat(arrivals.get(1).nanoTime()).isLessThan(arrivals.get(0).nanoTime());
    }

    @Test
    void commitsInOrderWhateverTheOrderOfArrival() {
        for (int number : new int[] {3, 1, 4, 2}) {
            peer.gossip(number);
        }
        settle();

        assertThat(peer.committed).containsExactly(1L, 2L, 3L, 4L);
        assertThat(peer.numbers.value("gossip_payload_buffer_size")).isZero();
    }

    @Test
    void letsOneSyncServeManyBlocks() {
        for (int number = 1; number <= 4; number++) {
            peer.gossip(number);
        }
        network.time.runFor(Duration.ofMillis(2));

        assertThat(peer.height()).isEqualTo(5);
    }

    @Test
    void appliesAConfigurationBeforeItIsStoredAndBeforeTheNextBlockGoesOn() {
        for (int number = 1; number <= 5; number++) {
            VerifiedBlock block = network.chain.block(number);
            peer.node.execute(() -> peer.pipeline.addDelivered(block, () -> {}));
        }
        network.time.runFor(Duration.ofMillis(4));
        assertThat(peer.height()).isEqualTo(5);
        assertThat(peer.inForce()).isZero();

        settle();
        assertThat(peer.height()).isEqualTo(6);
        assertThat(peer.inForce()).isEqualTo(5);
    }

    @Test
    void appliesNoConfigurationWhileAnEarlierBlockIsNotDurable() {
        peer.ledger.syncIn(Duration.ofSeconds(1));
        deliver(1, 5);
        settle();
        assertThat(peer.height()).isOne();
        assertThat(peer.inForce()).isZero();

        network.time.runFor(Duration.ofSeconds(3));
        assertThat(peer.inForce()).isEqualTo(5);
    }

    @Test
    void verifiesAgainWhatWasVerifiedUnderAnOlderConfiguration() {
        for (int number = 1; number <= 6; number++) {
            VerifiedBlock block = network.chain.block(number);
            assertThat(block.verifiedUnder()).isZero();
            peer.node.execute(() -> peer.pipeline.addDelivered(block, () -> {}));
        }
        settle();

        assertThat(peer.height()).isEqualTo(7);
        assertThat(peer.inForce()).isEqualTo(6);
    }

    @Test
    void givesUpABlockThatANewConfigurationNoLongerAllowsAndTellsSo() {
        Peer strict = strictPeer(6);
        for (int number = 1; number <= 6; number++) {
            VerifiedBlock block = network.chain.block(number);
            strict.node.execute(() -> strict.pipeline.addDelivered(block, () -> {}));
        }
        settle();

        assertThat(strict.height()).isEqualTo(6);
        assertThat(strict.lost).isEqualTo(1);
        assertThat(strict.numbers.value("gossip_rejected", "no-longer-allowed")).isEqualTo(1);
        assertThat(strict.state.beginStream()).isEqualTo(6);
        assertThat(strict.pipeline.haltReason()).isEmpty();
    }

    /** A peer whose verification refuses one block: the first check was another's. */
    private Peer strictPeer(long refused) {
        Peer[] holder = new Peer[1];
        BlockVerification.Check strict = (channel, number, block) -> number == refused
                ? new BlockVerdict.Refused(new Rejection("no-longer-allowed", "its signer was removed"))
                : holder[0].trust.verifyBlock(channel, number, block);
        holder[0] = new Peer(network, "strict", 1, SettingValues.DEFAULTS, strict);
        return holder[0];
    }

    @Test
    void haltsLoudlyOnAForkAndKeepsServing() {
        ByteString forked = ModelledCrypto.block(
                Chain.CHANNEL, 1, network.chain.bytes(7).substring(0, 32), List.of(ByteString.copyFromUtf8("fork")));
        peer.node.execute(() -> peer.pipeline.addDelivered(Chain.verified(Chain.trust(), 1, forked), () -> {}));
        settle();
        deliver(1, 3);
        settle();

        assertThat(peer.height()).isEqualTo(1);
        assertThat(peer.pipeline.haltReason().orElseThrow()).contains("does not continue this peer's chain");
        assertThat(peer.numbers.value("gossip_state_blocks_refused", "halted")).isZero();
        Peer asker = network.peer("asker", 1);
        peer.receive(asker, Fetch.request(Chain.CHANNEL, 9, new BlockRange(0, 0)));
        settle();
        assertThat(asker.numbers.value("gossip_rejected", "unsolicited-state-response"))
                .isEqualTo(1);
    }

    @Test
    void givesTheLedgerAgainWhatItCouldNotStoreAndSaysWhyItStandsStill() {
        peer.ledger.failWith(new IOException("no space left on device"));
        deliver(1, 5);
        network.time.runFor(Duration.ofSeconds(20));

        assertThat(peer.pipeline.haltReason())
                .hasValueSatisfying(why -> assertThat(why).contains("no space left on device"));
        assertThat(peer.height()).isEqualTo(1);

        peer.ledger.failWith(null);
        network.time.runFor(Duration.ofSeconds(20));
        deliver(6, 6);
        settle();
        deliver(7, 7);
        settle();

        assertThat(peer.committed).containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L);
        assertThat(peer.pipeline.haltReason()).isEmpty();
    }

    @Test
    void retriesFailedBlocksBeforeThoseThatHaveArrivedSince() {
        peer.ledger.failWith(new IOException("no space left on device"));
        deliver(1, 2);
        settle();
        deliver(3, 4);
        peer.ledger.failWith(null);
        network.time.runFor(Duration.ofSeconds(20));

        assertThat(peer.ledger.outOfOrder()).isZero();
        assertThat(peer.committed).containsExactly(1L, 2L, 3L, 4L);
    }

    @Test
    void retriesOnlyAfterASlowLedgerHasAnsweredForEveryBlock() {
        // The first sync has block 1 and fails after 3 s. The second has the other blocks and fails after 6 s.
        peer.ledger.syncIn(Duration.ofSeconds(3));
        peer.ledger.failWith(new IOException("no space left on device"));
        deliver(1, 3);
        network.time.runFor(Duration.ofSeconds(7));
        peer.ledger.failWith(null);
        network.time.runFor(Duration.ofSeconds(60));

        assertThat(peer.ledger.outOfOrder()).isZero();
        assertThat(peer.committed).containsExactly(1L, 2L, 3L);
    }

    @Test
    void haltsOnAConfigurationThatIsUnacceptable() {
        peer.refusedConfiguration = new Rejection("bad-config", "its sequence number is 9, not 1");
        deliver(1, 5);
        settle();

        assertThat(peer.pipeline.haltReason().orElseThrow()).contains("bad-config");
        assertThat(peer.height()).isEqualTo(5);
    }

    @Test
    void needsTheBlockTheChannelWasJoinedWith() {
        Ledger empty = new Ledger() {
            @Override
            public long height() {
                return 0;
            }

            @Override
            public ByteString lastHash() {
                return ByteString.EMPTY;
            }

            @Override
            public void append(VerifiedBlock block, Consumer<Throwable> done) {
                throw new AssertionError("nothing to append");
            }

            @Override
            public void read(long first, long last, long maxBytes, BiConsumer<List<ByteString>, Throwable> done) {
                throw new AssertionError("nothing to read");
            }
        };
        StateContext context = new StateContext(
                Chain.CHANNEL,
                peer.node,
                new BlockVerification(peer.node, peer.node, peer.trust::verifyBlock),
                new SharedBytes(MemoryBudget.AMPLE),
                Meters.NONE,
                new RejectionLog(peer.node, Meters.NONE));

        assertThatThrownBy(() -> new BlockPipeline(context, SettingValues.DEFAULTS, empty, peer))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("mychannel");
    }
}
