package dev.grapevine.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AlarmTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final VirtualTime time = new VirtualTime(1);
    private final VirtualTime.Node loop = time.newNode();
    private final Alarm alarm = new Alarm(loop);
    private final List<Long> turns = new ArrayList<>();
    private final List<Throwable> reported = new ArrayList<>();

    private void turn() {
        turns.add(time.nanoTime() / SECOND.toNanos());
    }

    private void failingTurn() {
        turn();
        throw new IllegalStateException("a broken invariant");
    }

    @Test
    void givesOneTurnAtATime() {
        alarm.set(SECOND, this::turn);
        alarm.set(SECOND.multipliedBy(3), this::turn);
        alarm.setAtLatest(SECOND.multipliedBy(4), this::turn);
        time.runFor(SECOND.multipliedBy(10));
        assertThat(turns).containsExactly(3L);
        assertThat(alarm.isSet()).isFalse();

        alarm.set(SECOND.multipliedBy(9), this::turn);
        alarm.setAtLatest(SECOND, this::turn);
        time.runFor(SECOND.multipliedBy(10));
        assertThat(turns).containsExactly(3L, 11L);
    }

    @Test
    void repeatsATurnThatThrowsAfterGrowingPauses() {
        loop.onFailure(reported::add);
        alarm.set(SECOND, this::failingTurn);

        time.runFor(SECOND.multipliedBy(10));

        assertThat(turns).containsExactly(1L, 2L, 4L, 8L);
        assertThat(reported).hasSize(4);
    }

    @Test
    void takesTheWordOfATurnThatThrowsForWhatFollows() {
        loop.onFailure(reported::add);
        alarm.set(SECOND, () -> {
            alarm.set(SECOND.multipliedBy(5), this::turn);
            failingTurn();
        });
        time.runFor(SECOND.multipliedBy(20));
        assertThat(turns).containsExactly(1L, 6L);

        alarm.set(SECOND, () -> {
            alarm.cancel();
            failingTurn();
        });
        time.runFor(SECOND.multipliedBy(20));
        assertThat(turns).containsExactly(1L, 6L, 21L);
    }
}
