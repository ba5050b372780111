package dev.grapevine.comm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SerialQueueTest {
    private final SerialQueue turns = new SerialQueue();
    private final List<Runnable> ends = new ArrayList<>();

    @Test
    void beginsWithTheNextWhenTheLastHasEnded() {
        turns.take(ends::add);
        turns.take(ends::add);
        assertThat(ends).hasSize(1);

        ends.get(0).run();

        assertThat(ends).hasSize(2);
    }

    @Test
    void passesAnyNumberThatEndAtOnce() {
        turns.take(ends::add);
        for (int i = 0; i < 100_000; i++) {
            turns.take(Runnable::run);
        }
        turns.take(ends::add);

        ends.get(0).run();

        assertThat(ends).hasSize(2);
    }
}
