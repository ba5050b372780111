package dev.grapevine.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.time.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DrainTest {
    private final VirtualTime time = new VirtualTime(1);
    private final List<String> steps = new ArrayList<>();
    private boolean knowsGoPeers;

    private void note(String step) {
        steps.add(step + " " + time.nanoTime() / 1_000_000);
    }

    private void drain(int delaySeconds, long lastCallEndsMillis) {
        NodeParts parts = new NodeParts() {
            @Override
            public Member member() {
                throw new AssertionError("a drain leaves the member running");
            }

            @Override
            public void handOver() {
                note("hand over");
            }

            @Override
            public void withdraw() {
                note("withdraw");
            }

            @Override
            public boolean announceStop() {
                if (knowsGoPeers) {
                    note("announce");
                }
                return knowsGoPeers;
            }
        };
        new Drain(
                        time.newNode(),
                        parts,
                        pause -> time.nanoTime()
                                >= pause.plusMillis(lastCallEndsMillis).toNanos(),
                        () -> note("refuse"))
                .start(Duration.ofSeconds(delaySeconds), Duration.ofSeconds(4), () -> note("done"));
        time.runFor(Duration.ofMinutes(1));
    }

    @Test
    void anIdleNodeWithoutALoadBalancerIsDoneAtOnce() {
        drain(0, -1_000);

        assertThat(steps).containsExactly("hand over 0", "withdraw 0", "refuse 0", "done 0");
    }

    @Test
    void callsAreAcceptedDuringTheDelayAndFinishedAfterIt() {
        drain(3, 5_750);

        assertThat(steps).containsExactly("hand over 0", "withdraw 2000", "refuse 4000", "done 6000");
    }

    @Test
    void goPeersAreWarnedAfterTheLastCallWhichMayNeedTheirBlocks() {
        knowsGoPeers = true;
        drain(3, 5_750);

        assertThat(steps).endsWith("refuse 4000", "announce 6000", "done 6750");
    }

    @Test
    void aCallThatNeverEndsIsGivenUp() {
        drain(3, 100_000);

        assertThat(steps).endsWith("done 7000");
    }
}
