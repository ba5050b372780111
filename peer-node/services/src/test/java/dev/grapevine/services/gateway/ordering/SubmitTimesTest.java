package dev.grapevine.services.gateway.ordering;

import static dev.grapevine.services.gateway.ordering.VirtualOrganisation.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.services.gateway.failover.VirtualClock;
import dev.grapevine.services.gateway.failover.VirtualNetwork.Link;
import dev.grapevine.services.gateway.ordering.VirtualOrganisation.Fate;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The line of a slow submission names each node that the call has waited for. */
class SubmitTimesTest {
    private final VirtualClock clock = new VirtualClock(1);

    private String timesOfSubmission(VirtualOrganisation world) {
        Fate fate = world.submitAt(0, 15, true);
        clock.time.runFor(Duration.ofSeconds(20));
        assertThat(fate.status.isOk()).as(fate.toString()).isTrue();
        return fate.times;
    }

    @Test
    void aQuorumNamesTheFastTheSlowAndTheSilentOrderer() {
        VirtualOrganisation world = new VirtualOrganisation(clock, 4, true);
        world.network.pause("orderer2", 2_500);
        world.network.pause("orderer3", 10_000);

        assertThat(timesOfSubmission(world))
                .containsPattern("orderer orderer0 took \\d{1,2} ms")
                .containsPattern("orderer orderer1 took \\d{1,2} ms")
                .containsPattern("orderer orderer2 took 25\\d\\d ms")
                .containsPattern("orderer orderer3 unanswered for 25\\d\\d ms");
    }

    @Test
    void aRelayedSubmissionNamesTheOrdererThatFailedAndTheSibling() {
        VirtualOrganisation world = new VirtualOrganisation(clock, 1, false);
        String sibling = world.addSibling(false);
        world.network.set(SELF, "orderer0", Link.DROPS);

        assertThat(timesOfSubmission(world))
                .containsPattern("orderer orderer0 (took|unanswered for) [1-9]\\d{2,} ms from 0")
                .containsPattern("relay " + sibling + " took \\d+ ms from [1-9]\\d{2,}");
    }
}
