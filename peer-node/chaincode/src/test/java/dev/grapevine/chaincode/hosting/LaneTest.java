package dev.grapevine.chaincode.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

/** Lanes share the threads of a pool. */
class LaneTest {
    private final List<String> done = new ArrayList<>();

    /** A task that queues its own continuation, as a long scan does. */
    private void repeat(Lane lane, String name, int times) {
        lane.execute(() -> {
            if (times > 1) {
                repeat(lane, name, times - 1);
            }
            done.add(name + times);
        });
    }

    @Test
    void aLaneThatHasHadItsTurnLetsOthersHaveTheThread() {
        Queue<Runnable> pool = new ArrayDeque<>();
        repeat(new Lane(pool::add, Duration.ZERO), "a", 3);
        repeat(new Lane(pool::add, Duration.ZERO), "b", 3);

        while (!pool.isEmpty()) {
            pool.remove().run();
        }

        assertThat(done).containsExactly("a3", "b3", "a2", "b2", "a1", "b1");
    }

    @Test
    void aLaneFinishesItsTasksIfThePoolRefusesThem() {
        Lane lane = new Lane(
                task -> {
                    throw new RejectedExecutionException();
                },
                Duration.ZERO);

        repeat(lane, "a", 2);
        repeat(lane, "b", 1);

        assertThat(done).containsExactly("a2", "a1", "b1");
    }
}
