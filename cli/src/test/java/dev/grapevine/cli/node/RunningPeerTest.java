package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.node.doctor.Finding;
import dev.grapevine.node.doctor.Finding.Level;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.admin.OrganisationAgreement;
import dev.grapevine.proto.admin.OrganisationAgreement.Result;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RunningPeerTest {
    @Test
    void onlyEqualCommitHashesAreGoodAndDifferencesAreLeftToTheFindings() {
        ChannelAgreement.Builder agreement = ChannelAgreement.newBuilder();
        for (Result result :
                List.of(Result.SAME_COMMIT_HASH, Result.SAME_CODES, Result.NOT_COMPARED, Result.DIFFERENT)) {
            agreement.addOrganisations(OrganisationAgreement.newBuilder().setResult(result));
        }

        ChannelStatusResponse status =
                ChannelStatusResponse.newBuilder().setAgreement(agreement).build();

        assertThat(RunningPeer.facts("lab", status, Optional.empty(), Optional.of(List.of())))
                .extracting(Finding::level)
                .containsExactly(Level.GOOD, Level.GOOD, Level.NOTE, Level.NOTE);
    }

    @Test
    void aChannelIsWellOnlyIfThePeerListsNoFindingForIt() {
        ChannelStatusResponse leading =
                ChannelStatusResponse.newBuilder().setIsLeader(true).build();
        Optional<List<HealthFinding>> cutOff =
                Optional.of(List.of(Problem.ORDERING_UNAVAILABLE.in(new ChannelId("lab"), "is cut off")));

        assertThat(RunningPeer.facts("other", leading, Optional.empty(), cutOff))
                .map(Finding::level)
                .containsExactly(Level.GOOD);
        assertThat(RunningPeer.facts("lab", leading, Optional.empty(), cutOff))
                .map(Finding::level)
                .containsExactly(Level.NOTE);
        assertThat(RunningPeer.facts("lab", leading, Optional.empty(), Optional.empty()))
                .map(Finding::level)
                .containsExactly(Level.NOTE, Level.NOTE);
    }
}
