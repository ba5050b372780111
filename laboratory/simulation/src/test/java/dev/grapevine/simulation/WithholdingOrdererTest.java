package dev.grapevine.simulation;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One of four ordering nodes keeps blocks to itself, and it is the one that an organisation's leader reads from. */
class WithholdingOrdererTest {
    private static final Duration BOUND = Duration.ofSeconds(5);

    @ParameterizedTest(name = "seed {0}, {1} peers, headers: {2}")
    @CsvSource({"61, 1, false", "62, 1, true", "63, 6, false", "64, 6, true"})
    void costsTheOrganisationSeconds(long seed, int peers, boolean headers) {
        Scenario scenario = Scenario.running(seed, peers);
        scenario.order(5, Duration.ofSeconds(1));
        scenario.allBlocksArriveWithin(BOUND);

        scenario.network().ordering().withhold(scenario.leader(ORG1).address(), headers);
        scenario.order(1);
        scenario.allBlocksArriveWithin(BOUND);
        scenario.order(100, Duration.ofMillis(100));

        scenario.allBlocksArriveWithin(Duration.ofSeconds(1));
        assertThat(scenario.leader(ORG1).meters().count("deliver_client_failures", "blocks-withheld"))
                .isEqualTo(1);
    }
}
