package dev.grapevine.gossipservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;

class CheckedChainTest {
    private static final List<Block> CHAIN = LongStream.range(0, RecordedBlocks.HEIGHT)
            .mapToObj(RecordedBlocks::block)
            .toList();

    private final FaultyLedger ledger = new FaultyLedger();
    private final CheckedChain chain = new CheckedChain(ledger);

    @BeforeEach
    void open() throws Exception {
        assertThat(chain.open(CHAIN.get(0)).isAccepted()).isTrue();
    }

    @RepeatedTest(20)
    void storesEachBlockOnceWhereverAppendsFail(RepetitionInfo seed) throws Exception {
        Random random = new Random(seed.getCurrentRepetition());
        ledger.appending = blocks -> {
            boolean fails = random.nextBoolean();
            ledger.stored.append(fails ? blocks.subList(0, random.nextInt(blocks.size() + 1)) : blocks);
            if (fails) {
                throw new TimeoutException();
            }
        };
        int confirmed = 1;
        while (confirmed < CHAIN.size()) {
            int end = Math.min(CHAIN.size(), confirmed + 1 + random.nextInt(6));
            try {
                chain.append(CHAIN.subList(confirmed, end));
                confirmed = end;
            } catch (TimeoutException e) {
                assertThat(ledger.height()).isGreaterThanOrEqualTo(confirmed);
            }
        }
        assertThat(ledger.height()).isEqualTo(CHAIN.size());
    }

    @Test
    void doesNotBelieveAnAppendThatHasStoredNothing() {
        ledger.appending = blocks -> {};
        assertThatThrownBy(() -> chain.append(CHAIN.subList(1, 3)))
                .hasMessageStartingWith("the ledger has lost blocks: its height is 1 instead of 3");
    }

    @Test
    void refusesABlockThatWasStoredWithoutItsSignatures() {
        ledger.reading =
                number -> CHAIN.get(3).toBuilder().clearMetadata().build().toByteString();
        assertThatThrownBy(() -> chain.bytes(3)).hasMessageContaining("lacks its previous hash or its signatures");
    }

    @Test
    void noticesAnotherWriter() {
        ledger.stored.append(RecordedBlocks.range(1, 2));
        assertThatThrownBy(() -> chain.append(CHAIN.subList(1, 3)))
                .hasMessageStartingWith("the ledger has another writer");
    }
}
