package dev.grapevine.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Blocks that the embedding program hands over. */
class ProgramBlocksTest {
    private final Network network = new Network(1, Chain.of(5000));
    private final Peer peer = new Peer(network, "peer", 1, SettingValues.DEFAULTS, this::check);
    private final List<Verdict<Long>> answers = new ArrayList<>();
    private int checks;

    private ByteString block(int number) {
        return network.chain.block(number).bytes();
    }

    private BlockVerdict check(ChannelId channel, long number, ByteString bytes) {
        checks++;
        return peer.trust.verifyBlock(channel, number, bytes);
    }

    private void hand(long number, ByteString block) {
        peer.pipeline.addFromProgram(number, block, answers::add);
    }

    private void settle() {
        network.time.runFor(Duration.ofSeconds(1));
    }

    @Test
    void passesOnWhatProvesGood() {
        hand(1, block(1));
        settle();

        assertThat(answers).extracting(Verdict::value).containsExactly(1L);
        assertThat(peer.committed).containsExactly(1L);
    }

    @Test
    void saysWhyABlockIsNotTaken() {
        hand(2, block(1));
        hand(3, ByteString.copyFromUtf8("no block"));
        settle();

        assertThat(answers).extracting(Verdict::isAccepted).containsExactly(false, false);
        assertThat(answers).extracting(answer -> answer.rejection().reason()).contains("wrong-number");
        assertThat(peer.committed).isEmpty();
    }

    @Test
    void acceptsOnlyABlockThatIsStoredOrWaitsForItsTurn() {
        hand(1, block(1));
        settle();
        hand(1, block(1));
        hand(3, block(3));
        settle();
        hand(4999, block(4999));
        settle();

        assertThat(answers).extracting(Verdict::isAccepted).containsExactly(true, true, true, false);
        assertThat(answers.get(3).rejection().reason()).isEqualTo("too-far-ahead");
    }

    @Test
    void refusesAnotherBlockUnderANumberThatIsStoredAppendedOrBuffered() {
        hand(1, block(1));
        settle();
        peer.ledger.syncIn(Duration.ofHours(1));
        hand(2, block(2));
        hand(4, block(4));
        settle();
        answers.clear();
        List<VerifiedBlock> passedOn = new ArrayList<>();
        peer.pipeline.onVerified((source, block) -> passedOn.add(block));

        Chain fork = Chain.ofBlocksOf(300, 5);
        List.of(1, 2, 4).forEach(number -> hand(number, fork.bytes(number)));
        settle();

        assertThat(passedOn).isEmpty();
        assertThat(answers)
                .map(answer -> answer.rejection().reason())
                .hasSize(3)
                .containsOnly("different-block");
    }

    @Test
    void aChannelThatIsLeftReturnsTheMemoryOfItsUnfinishedAppends() {
        long before = peer.waiting.limit(0);
        peer.ledger.failWith(new IOException("no disk"));
        hand(1, block(1));
        settle();
        assertThat(peer.waiting.limit(0)).isLessThan(before);

        peer.pipeline.stop();
        settle();

        assertThat(peer.waiting.limit(0)).isEqualTo(before);
    }

    @Test
    void doesNotVerifyAgainWhatAnotherPeerHasBroughtBefore() {
        List<VerifiedBlock> gossiped = new ArrayList<>();
        peer.pipeline.verifyGossiped(1, block(1), () -> {}, verdict -> gossiped.add(verified(verdict)));
        settle();

        hand(1, block(1));
        settle();

        assertThat(gossiped).hasSize(1);
        assertThat(peer.committed).containsExactly(1L);
        assertThat(checks).isEqualTo(1);
    }

    private static VerifiedBlock verified(BlockVerdict verdict) {
        return ((BlockVerdict.Verified) verdict).block();
    }

    @Test
    void turnsAwayWhatIsTooMuchAtOnce() {
        ByteString large = ByteString.copyFrom(new byte[40 << 20]);

        hand(1, large);
        hand(2, large);

        assertThat(answers)
                .singleElement()
                .satisfies(answer -> assertThat(answer.rejection().reason()).isEqualTo("verification-backlog"));
        settle();
        assertThat(answers).hasSize(2);
        hand(1, block(1));
        settle();
        assertThat(peer.committed).containsExactly(1L);
    }

    @Test
    void takesTheNextBlockWhileTheLedgerIsAppendingAnother() {
        peer.ledger.syncIn(Duration.ofSeconds(10));
        hand(1, block(1));
        settle();
        hand(2, block(2));
        network.time.runFor(Duration.ofSeconds(30));

        assertThat(answers).extracting(Verdict::value).containsExactly(1L, 2L);
    }
}
