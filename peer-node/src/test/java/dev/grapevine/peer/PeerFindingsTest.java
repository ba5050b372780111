package dev.grapevine.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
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
    void aDefinitionIsNotJudgedWhileItsChannelCatchesUp() {
        ChannelId behind = new ChannelId("behind");
        ChannelId level = new ChannelId("level");
        List<HealthFinding> others =
                List.of(Problem.CATCHING_UP.in(behind, "is catching up"), Problem.PEERS_OFFLINE.in(level, "lacks one"));

        for (Problem problem : List.of(Problem.CHAINCODE_NOT_APPROVED, Problem.POLICY_UNSATISFIABLE)) {
            assertThat(PeerFindings.mayBeOutdated(problem.in(behind, "a cause"), others))
                    .isTrue();
            assertThat(PeerFindings.mayBeOutdated(problem.in(level, "a cause"), others))
                    .isFalse();
        }
        assertThat(PeerFindings.mayBeOutdated(Problem.CHECK_FAILED.in(behind, "a cause"), others))
                .isFalse();
    }

    @Test
    void aChannelWithoutStateIsLeftToItsConditions() {
        assertThat(failingWith(new NoStateException("the ledger is closed"))).isEmpty();
    }
}
