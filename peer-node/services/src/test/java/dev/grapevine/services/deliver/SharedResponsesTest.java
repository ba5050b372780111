package dev.grapevine.services.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.services.MemoryChain;
import dev.grapevine.services.TestBlocks;
import java.time.Clock;
import java.time.Duration;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.orderer.SeekInfo.SeekContentType;
import org.hyperledger.fabric.protos.peer.DeliverResponse;
import org.junit.jupiter.api.Test;

class SharedResponsesTest {
    private final Quota quota = Quota.separate(Account.SHARED_RESPONSES, 1 << 20);
    private final SharedResponses shared = new SharedResponses(quota);
    private final MemoryChain chain = new MemoryChain();
    private final BlockView<DeliverResponse> view =
            new BlockView<>(new PrivateDataResponses(Clock.systemUTC(), Duration.ZERO, false), SeekContentType.BLOCK);

    private SharedResponses.Cursor<DeliverResponse> open() {
        return shared.open(chain, view, 0);
    }

    private void commit(int blocks, int bytes) {
        IntStream.range(0, blocks).forEach(any -> chain.commit(TestBlocks.validated(chain.height(), bytes)));
    }

    /** Reads to the end, and returns how many blocks had to come from the chain. */
    private int readAll(SharedResponses.Cursor<DeliverResponse> cursor) {
        for (; cursor.backlog() > 0; cursor.advance()) {
            assertThat(cursor.read().hasBlockAndPrivateData()).isTrue();
        }
        return chain.reads.getAndSet(0);
    }

    @Test
    void blocksAreCachedOnlyForAStreamThatIsCloseBehind() {
        commit(100, 10);
        readAll(open());
        assertThat(quota.used()).isZero();

        SharedResponses.Cursor<DeliverResponse> behind = open();
        assertThat(readAll(open())).isEqualTo(100);
        assertThat(readAll(behind)).isEqualTo(99 - SharedResponses.REACH);
        assertThat(quota.used()).isZero();
    }

    @Test
    void aStalledStreamKeepsNoMoreThanTheAccountAndNothingOnceItEnds() {
        commit(20, 200_000);
        SharedResponses.Cursor<DeliverResponse> stalled = open();
        readAll(open());
        assertThat(quota.used()).isBetween(1L, quota.limit());
        assertThat(readAll(shared.open(chain, view, 19))).isZero();

        stalled.close();
        assertThat(quota.used()).isZero();
    }

    @Test
    void blocksWhoseCodesMayChangeAreNotShared() {
        chain.commit(TestBlocks.block(0));
        commit(1, 10);
        chain.unsettled = 1;
        SharedResponses.Cursor<DeliverResponse> behind = open();
        readAll(open());

        assertThat(readAll(behind)).isEqualTo(2);
    }

    @Test
    void neitherChainsNorViewsAreMixedUp() {
        commit(1, 10);
        Block other = TestBlocks.validated(0, 20);
        open();
        readAll(open());

        assertThat(shared.open(new MemoryChain(other), view, 0).read()).isEqualTo(view.of(other));
        assertThat(readAll(shared.open(chain, new BlockView<>(view.responses(), SeekContentType.HEADER_WITH_SIG), 0)))
                .isOne();
    }
}
