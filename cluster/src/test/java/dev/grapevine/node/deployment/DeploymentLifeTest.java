package dev.grapevine.node.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code -Ddeployment.seeds=1000} runs more seeds, starting at {@code deployment.first}. */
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
