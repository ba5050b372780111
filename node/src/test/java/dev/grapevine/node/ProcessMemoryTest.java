package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.ParentBudget;
import dev.grapevine.base.memory.SharedBytes;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProcessMemoryTest {
    private static final long MIB = 1L << 20;

    @Test
    void aSmallHeapHasFewerThreadsThatServeClients() {
        assertThat(new ProcessMemory(new ParentBudget(64L << 20)).serviceThreads())
                .isEqualTo(8);
        assertThat(new ProcessMemory(new ParentBudget(512L << 20)).serviceThreads())
                .isEqualTo(16);
        assertThat(new ProcessMemory(new ParentBudget(8L << 30)).serviceThreads())
                .isEqualTo(64);
    }

    @Test
    void followsFromTheLimitOfTheHeap() {
        assertThat(new ProcessMemory(new ParentBudget(256 * MIB)).claim().ofEachKind())
                .isEqualTo(16 * MIB);
        assertThat(new ProcessMemory(new ParentBudget(8192 * MIB)).claim().ofEachKind())
                .isEqualTo(128 * MIB);
    }

    @Test
    void isDividedAmongTheNodesOfAProcess() {
        ProcessMemory memory = new ProcessMemory(new ParentBudget(1024 * MIB));
        List<ProcessMemory.NodeMemory> nodes =
                Stream.generate(memory::claim).limit(4).toList();
        assertThat(nodes.get(0).ofEachKind()).isEqualTo(16 * MIB);

        nodes.get(2).close();
        nodes.get(3).close();
        assertThat(nodes.get(0).ofEachKind()).isEqualTo(32 * MIB);
    }

    @Test
    void aStoppedNodeHoldsNothingWhateverItsQueuesDoAfterwards() {
        ParentBudget budget = new ParentBudget(256 * MIB);
        ProcessMemory.NodeMemory node = new ProcessMemory(budget).claim();
        SharedBytes waiting = new SharedBytes(node);
        waiting.take(1000);
        assertThat(budget.quota(Account.WAITING_BLOCKS).used()).isEqualTo(1000);

        node.close();
        waiting.release(300);

        assertThat(budget.quota(Account.WAITING_BLOCKS).used()).isZero();
    }
}
