package dev.grapevine.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.proto.health.HealthFinding;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PoolWatchTest {
    private static final Duration LIMIT = Duration.ofSeconds(10);

    private final VirtualTime time = new VirtualTime(1);
    private PoolWatch.Load load = new PoolWatch.Load("service", 0, false, false);
    private final PoolWatch watch = new PoolWatch(time.newNode(), () -> List.of(load));

    private List<HealthFinding> after(int seconds, long finished, boolean hasBacklog) {
        time.runFor(Duration.ofSeconds(seconds));
        load = new PoolWatch.Load("service", finished, hasBacklog, false);
        return watch.stalledFor(LIMIT);
    }

    @Test
    void aPoolWithABacklogAndNoProgressIsReportedUntilItResumes() {
        assertThat(after(0, 7, true)).isEmpty();
        assertThat(after(9, 7, true)).isEmpty();
        assertThat(after(1, 7, true))
                .extracting(failure -> failure.component() + " " + failure.reason())
                .containsExactly("service threads have finished no task for 10 seconds");
        assertThat(after(1, 8, true)).isEmpty();
    }

    @Test
    void aStalledPoolIsDeadlockedOnlyWhileNoneOfItsThreadsIsSeenAtWork() {
        after(0, 7, true);
        time.runFor(Duration.ofSeconds(5));
        load = new PoolWatch.Load("service", 7, true, true);
        watch.sample();

        assertThat(after(5, 7, true)).hasSize(1);
        assertThat(watch.deadlockedFor(LIMIT)).isEmpty();

        after(10, 7, true);
        assertThat(watch.deadlockedFor(LIMIT)).hasSize(1);
    }

    @Test
    void aPoolThatWasIdleOrIsSlowIsHealthy() {
        assertThat(after(0, 7, false)).isEmpty();
        assertThat(after(3600, 7, false)).isEmpty();
        assertThat(after(5, 7, true)).isEmpty();
        assertThat(after(60, 8, true)).isEmpty();
    }
}
