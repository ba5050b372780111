package dev.grapevine.base.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.junit.jupiter.api.Test;

class PoolTest {
    private static final Pool KIND = Pool.LEDGER_REPAIR;

    @Test
    void countsWaitingTasksAndTheRejectionsOfAFullQueue() {
        long rejected = KIND.rejections();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        ExecutorService pool = KIND.fixed(1, new ArrayBlockingQueue<>(2), KIND.threads());
        try {
            for (int task = 0; task < 3; task++) {
                pool.execute(released::join);
            }

            assertThat(KIND.waitingTasks()).isEqualTo(2);
            assertThatThrownBy(() -> pool.execute(() -> {})).hasMessageContaining("ledger-repair is full");
        } finally {
            pool.shutdownNow();
            released.complete(true);
        }
        assertThatThrownBy(() -> pool.execute(() -> {})).hasMessageContaining("is shut down");
        assertThat(KIND.rejections()).isEqualTo(rejected + 1);
        assertThat(KIND.waitingTasks()).isZero();
    }

    @Test
    void namesAChannelsThreadAfterItsChannel() {
        ExecutorService pool = Pool.LEDGER_PUSHES.ofChannel("lab");
        Thread thread =
                CompletableFuture.supplyAsync(Thread::currentThread, pool).join();
        pool.shutdown();

        assertThat(thread.getName()).isEqualTo("ledger-pushes-lab");
        assertThat(thread.isDaemon()).isTrue();
    }
}
