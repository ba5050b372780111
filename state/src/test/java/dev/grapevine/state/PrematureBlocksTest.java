package dev.grapevine.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.proto.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PrematureBlocksTest {
    private final SharedBytes memory = new SharedBytes(() -> 35_000);
    private final PrematureBlocks blocks = new PrematureBlocks(memory);
    private final List<Long> givenUp = new ArrayList<>();

    private PrematureBlocks.Held block(BlockSource source, long number, long lastConfig) {
        return new PrematureBlocks.Held(
                source,
                number,
                ByteString.copyFrom(new byte[5000]),
                new BlockVerdict.Premature(lastConfig),
                verdict -> givenUp.add(number));
    }

    @Test
    void whenFullTheBlockThatIsNeededLastGoes() {
        LongStream.of(9, 7, 8, 6, -1).forEach(number -> blocks.hold(block(BlockSource.GOSSIP, number, 5)));

        assertThat(givenUp).as("unsigned: -1 is the largest of all").containsExactly(9L, -1L);
        assertThat(blocks.release(6)).extracting(PrematureBlocks.Held::number).containsExactly(6L, 7L, 8L);
        assertThat(memory.limit(0)).isEqualTo(17_500);
    }

    @Test
    void blocksOfTheStreamKeepTheirPlaceUntilTheStreamEnds() {
        memory.take(35_000);
        blocks.hold(block(BlockSource.ORDERING_SERVICE, 9, 5));
        blocks.hold(block(BlockSource.STATE_TRANSFER, 7, 5));
        assertThat(givenUp).containsExactly(7L);

        blocks.streamEnded();

        assertThat(blocks.release(6)).isEmpty();
    }

    @Test
    void aBlockWaitsForItsOwnConfiguration() {
        blocks.hold(block(BlockSource.GOSSIP, 6, 5));
        blocks.hold(block(BlockSource.GOSSIP, 9, 8));

        assertThat(blocks.release(6)).extracting(PrematureBlocks.Held::number).containsExactly(6L);
    }

    @Test
    void onlyTransferredBlocksKeepStateTransferFromAskingAgain() {
        blocks.hold(block(BlockSource.GOSSIP, 6, 5));
        blocks.hold(block(BlockSource.STATE_TRANSFER, 7, 5));
        List<Long> here = new ArrayList<>();

        blocks.forEachTransferred(here::add);

        assertThat(here).containsExactly(7L);
    }

    @Test
    void aClaimIsFalseOnceTheChainHasPassedTheBlockItNames() {
        assertThat(block(BlockSource.GOSSIP, 20, 7).falsehood(7, 2)).isEmpty();
        assertThat(block(BlockSource.GOSSIP, 20, 7).falsehood(8, 2))
                .map(Rejection::reason)
                .contains("false-last-config");
    }

    @Test
    void aConfigurationBlockMayDependOnAnyBlockBeforeIt() {
        assertThat(block(BlockSource.STATE_TRANSFER, 20, 3).falsehood(19, 2)).isEmpty();
        assertThat(block(BlockSource.STATE_TRANSFER, 20, 3).falsehood(20, 2)).isPresent();
    }
}
