package dev.grapevine.node.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * {@code -Ddeployment.seeds=1000} runs more seeds, starting at {@code deployment.first}.
 *
 * <p>Each seed of the test draws six episodes:
 *
 * <ul>
 *   <li>A member is replaced by one with an empty disk. The old member writes and closes before or after that, or its host is lost.
 *   <li>A replaced voter's host boots again, perhaps in a partition, and competes with its successor for a lease.
 *   <li>One or two members write, close at once and start again, or a member drains.
 *   <li>A member pauses, or all members pause while two empty ones start.
 *   <li>A partition outlasts the memory of dead members, and a member may restart in it.
 * </ul>
 *
 * <p>The test forgets dead members after 50 s instead of 500 s. It loses no messages outside partitions; {@code NamesakesTest} adds loss and
 * overlapping replacements for the leases alone.
 */
@Tag("slow")
class DeploymentLifeTest {
    static LongStream seeds() {
        long first = Long.getLong("deployment.first", 0);
        return LongStream.range(first, first + Long.getLong("deployment.seeds", 8));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theLibraryKeepsItsPromisesWhileMembersComeAndGo(long seed) {
        assertThat(new Deployment(seed).run())
                .as("broken promises with seed %d", seed)
                .isEmpty();
    }
}
