package dev.grapevine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.ExtensionKeys;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * An exception costs the one event it belongs to, whatever throws it. Peers stand on a transport, a ledger, workers and an ordering
 * service that throw
 * at random; when that has ended, everything must go on: commits, configurations, fetching, probes, elections and dials.
 */
@Tag("full")
class ExceptionsTest {
    private static final int PEERS = 5;
    private static final int ROUNDS = 10;

    private static void survives(long seed, double calls, double questions) {
        RandomFaults faults = new RandomFaults(seed);
        boolean extensions = seed % 2 == 0;
        Scenario scenario = Scenario.standingOn(
                seed, PEERS, faults, settings -> settings.with(ExtensionKeys.EXTENSIONS, extensions));
        scenario.settles();

        faults.happen(calls, questions);
        for (int round = 0; round < ROUNDS; round++) {
            scenario.order(5, Duration.ofMillis(500));
            scenario.orderConfiguration();
            scenario.network().run(Duration.ofSeconds(3));
        }
        faults.happen(0, 0);

        assertThat(faults.thrown()).isGreaterThan(50);
        assertThat(faults.consequences())
                .as("what follows from the exceptions that were injected")
                .isEmpty();
        scenario.order(5);
        scenario.orderConfiguration();
        scenario.allBlocksArriveWithin(Duration.ofSeconds(60));
        scenario.settles();
        noticesACrash(scenario);
    }

    private static void noticesACrash(Scenario scenario) {
        SimulatedPeer crashed = scenario.peer(PEERS - 1);
        crashed.crash();
        scenario.within(
                Scenario.DECLARED_DEAD.plus(Scenario.LAST_SIGN_OF_LIFE),
                "everyone has noticed a crash",
                () -> scenario.network().running().stream().noneMatch(peer -> peer.believesAlive(crashed)));
        crashed.start();
        scenario.order(5);
        scenario.settles();
        scenario.allBlocksArriveWithin(Duration.ofSeconds(60));
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void aPeerGoesOnAfterItsTransportItsLedgerAndItsWorkersHaveThrown(long seed) {
        survives(seed, 0.02, 0);
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 4, 5, 6})
    void aPeerGoesOnAfterExceptionsFromAnywhere(long seed) {
        survives(seed, 0.02, 0.01);
    }
}
