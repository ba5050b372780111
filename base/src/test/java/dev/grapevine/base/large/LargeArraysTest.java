package dev.grapevine.base.large;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.ParentBudget;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class LargeArraysTest {
    private static final int LARGE = LargeArrays.LARGE;

    /** Keeps arrays reachable. */
    private final byte[][] held = new byte[2][];

    private long now;
    private int collections;
    private final ParentBudget budget = new ParentBudget(4L * LARGE);
    private final LargeArrays memory = new LargeArrays(
            budget,
            () -> now,
            () -> {
                collections++;
                now += Duration.ofMillis(50).toNanos();
                System.gc();
            },
            size -> true);

    @Test
    void refusesAnArrayUntilAnEarlierOneIsUnreachable() {
        held[0] = memory.tryAllocate(LARGE);
        held[1] = memory.tryAllocate(LARGE);
        assertThat(memory.isShort()).isFalse();

        assertThat(memory.tryAllocate(LARGE) == null).isTrue();
        assertThat(memory.tryAllocate(LARGE) == null).isTrue();
        assertThat(collections)
                .as("a useless collection is not repeated at once")
                .isEqualTo(1);
        assertThat(memory.isShort()).isTrue();
        assertThat(memory.tryAllocate(LARGE - 1) != null).isTrue();

        held[0] = null;
        now += Duration.ofSeconds(3).toNanos();
        assertThat(memory.tryAllocate(LARGE) != null).isTrue();
        assertThat(memory.isShort()).isFalse();
    }

    @Test
    void anArrayThatFitsItsAccountButNotTheOldGenerationIsRefused() {
        LargeArrays crowded = new LargeArrays(
                budget, () -> now, () -> {}, size -> LargeArrays.fitsHeap(size, LARGE + 1, budget.heap()));

        assertThat(crowded.tryAllocate(2 * LARGE) == null).isTrue();
        assertThat(crowded.tryAllocate(2 * LARGE - 1) != null).isTrue();
        assertThat(LargeArrays.fitsHeap(32, 120, 128))
                .as("the largest block, which is always reserved")
                .isTrue();
    }

    @Test
    void readersLeaveRoomForTheLargestBlock() {
        held[0] = memory.tryAllocateForClient(LARGE);

        assertThat(held[0] != null).isTrue();
        assertThat(memory.tryAllocateForClient(LARGE) == null).isTrue();
        assertThat(memory.tryAllocate(LARGE) != null).isTrue();
    }

    @Test
    void unreachableArraysAreCollectedBeforeAClientIsRefused() {
        held[0] = memory.tryAllocate(2 * LARGE);
        Charge client = budget.quota(Account.CHAINCODE).open();
        assertThat(client.tryAdd(LARGE)).isFalse();

        held[0] = null;
        now += Duration.ofSeconds(3).toNanos();

        assertThat(client.tryAdd(LARGE)).isTrue();
    }

    @Test
    void aCommitCollectsTheGarbageInItsReserveWhileClientsHoldTheRest() {
        budget.quota(Account.CHAINCODE).open().add(budget.limit(Account.Area.HEAP) - budget.reserve());
        held[0] = memory.tryAllocate(LARGE);
        assertThat(held[0] != null).isTrue();

        held[0] = null;

        assertThat(memory.tryAllocate(LARGE) != null).isTrue();
    }

    @Test
    void anIdlePeerReadsAStoredBlockThatExceedsThePartForClients() {
        held[0] = memory.tryAllocateForClient(2 * LARGE);

        assertThat(held[0] != null).isTrue();
        assertThat(budget.quota(Account.BLOCK_READS).used()).isEqualTo(2L * LARGE);
    }

    @Test
    void refusesNothingIfTheCollectorCannotBeRun() {
        LargeArrays uncollected = new LargeArrays(new ParentBudget(4L * LARGE), () -> now, () -> {}, size -> true);
        held[0] = uncollected.tryAllocate(2 * LARGE);

        assertThat(uncollected.tryAllocate(LARGE) != null).isTrue();
    }

    @Test
    void refusesAnArrayAboveTheLimitWithoutCollecting() {
        assertThat(memory.tryAllocate(2 * LARGE + 1) == null).isTrue();
        assertThat(collections).isZero();
        assertThat(memory.isShort()).isFalse();
    }

    @Test
    void namesTheHeapForTheLimitOfAChannel() {
        assertThat(HeapNeed.ofChannel(10 << 20, 62 << 20)).isEmpty();
        assertThat(HeapNeed.ofChannel(99 << 20, 62 << 20))
                .contains(
                        "AbsoluteMaxBytes allows blocks of 99.0 MiB, but this peer's heap holds blocks of at most 62.0 MiB; that size needs -Xmx512m, which is the default with 2048 MiB of memory");
    }
}
