package dev.grapevine.simulation;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.ExtensionKeys;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An organisation with Go peers has another leader soon after its leader has died, if a peer with extensions may lead. More seeds than usual
 * are tried with {@code -Dseeds=1000}, others than the first with {@code -Dseeds.from=1001} besides.
 */
class MixedLeadershipTest {
    private static final Duration ANOTHER_LEADS = Duration.ofSeconds(5);

    static LongStream seeds() {
        return Scenario.seeds(6);
    }

    /** Half of the peers speak the extensions; chance decides who leads first. */
    private static Scenario mixed(long seed) {
        AtomicInteger added = new AtomicInteger();
        return Scenario.running(
                seed,
                8,
                settings -> Scenario.pushingToAll(settings)
                        .with(ExtensionKeys.EXTENSIONS, added.getAndIncrement() % 2 == 0));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aCrashedLeaderIsReplaced(long seed) {
        Scenario scenario = mixed(seed);

        scenario.leader(ORG1).crash();

        scenario.within(ANOTHER_LEADS, "a new leader", scenario::oneLeaderEach);
        scenario.network().run(Duration.ofSeconds(40));
        assertThat(scenario.network().leaders()).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aLeaderThatHasFallenSilentIsReplaced(long seed) {
        Scenario scenario = mixed(seed);
        // The followers watch a leader only once its first declaration has reached them.
        scenario.network().run(Duration.ofSeconds(1));
        SimulatedPeer silent = scenario.leader(ORG1);

        scenario.network().partition(List.of(silent));

        scenario.within(
                ANOTHER_LEADS,
                "another leader",
                () -> scenario.network().leaders().stream().anyMatch(peer -> peer != silent));
    }
}
