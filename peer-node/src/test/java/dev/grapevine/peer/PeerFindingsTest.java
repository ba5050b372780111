package dev.grapevine.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.health.HealthFinding;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerFindingsTest {
    private static List<HealthFinding> failingWith(RuntimeException failure) {
        return PeerFindings.check(new ChannelId("lab"), "chaincodes", () -> {
            throw failure;
        });
    }

    @Test
    void aFailingSourceIsAFindingThatLeavesThePeerReady() {
        assertThat(failingWith(new IllegalStateException("an unreadable package")))
                .singleElement()
                .matches(finding -> !finding.unready())
                .extracting(HealthFinding::text)
                .asString()
                .contains("channel lab cannot check its chaincodes", "an unreadable package");
    }

    @Test
    void aChannelWithoutStateIsLeftToItsConditions() {
        assertThat(failingWith(new NoStateException("the ledger is closed"))).isEmpty();
    }
}
