package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProcessMemoryTest {
    private static final long MIB = 1L << 20;

    @Test
    void aSmallHeapHasFewerThreadsThatServeClients() {
        assertThat(new ProcessMemory(64L << 20).serviceThreads()).isEqualTo(8);
        assertThat(new ProcessMemory(512L << 20).serviceThreads()).isEqualTo(16);
        assertThat(new ProcessMemory(8L << 30).serviceThreads()).isEqualTo(64);
    }

    @Test
    void followsFromTheLimitOfTheHeap() {
        assertThat(new ProcessMemory(256 * MIB).ofEachKind()).isEqualTo(16 * MIB);
        assertThat(new ProcessMemory(8192 * MIB).ofEachKind()).isEqualTo(128 * MIB);
    }

    @Test
    void isDividedAmongTheNodesOfAProcess() {
        ProcessMemory memory = new ProcessMemory(1024 * MIB);
        for (int node = 0; node < 4; node++) {
            memory.claim();
        }

        assertThat(memory.ofEachKind()).isEqualTo(16 * MIB);
        memory.release();
        memory.release();
        assertThat(memory.ofEachKind()).isEqualTo(32 * MIB);
    }
}
