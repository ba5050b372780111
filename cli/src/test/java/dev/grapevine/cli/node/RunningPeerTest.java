package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.node.doctor.Finding;
import dev.grapevine.node.doctor.Finding.Level;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.ChannelCondition;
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
    void onlyEqualCommitHashesAreGoodAndOnlyDifferencesAreWrong() {
        ChannelAgreement.Builder agreement = ChannelAgreement.newBuilder();
        for (Result result :
                List.of(Result.SAME_COMMIT_HASH, Result.SAME_CODES, Result.NOT_COMPARED, Result.DIFFERENT)) {
            agreement.addOrganisations(OrganisationAgreement.newBuilder().setResult(result));
        }

        ChannelStatusResponse status =
                ChannelStatusResponse.newBuilder().setAgreement(agreement).build();

        assertThat(RunningPeer.facts("lab", status, Optional.empty(), Optional.empty(), List.of()))
                .extracting(Finding::level)
                .endsWith(Level.GOOD, Level.NOTE, Level.NOTE, Level.WRONG);
    }

    @Test
    void aChannelIsWellOnlyIfThePeerListsNoFindingForIt() {
        ChannelStatusResponse leading =
                ChannelStatusResponse.newBuilder().setIsLeader(true).build();
        Optional<List<HealthFinding>> cutOff =
                Optional.of(List.of(Problem.ORDERING_UNAVAILABLE.in(new ChannelId("lab"), "is cut off")));

        assertThat(RunningPeer.facts("other", leading, Optional.empty(), cutOff, List.of()))
                .map(Finding::level)
                .containsExactly(Level.GOOD);
        assertThat(RunningPeer.facts("lab", leading, Optional.empty(), cutOff, List.of()))
                .map(Finding::level)
                .containsExactly(Level.NOTE);
        assertThat(RunningPeer.facts("lab", leading, Optional.empty(), Optional.empty(), List.of()))
                .map(Finding::level)
                .containsExactly(Level.NOTE);
    }

    @Test
    void anEarlierReleaseNeedNotValidateAnIgnoredChannel() {
        ChannelStatusResponse status = ChannelStatusResponse.newBuilder()
                .addConditions(ChannelCondition.newBuilder()
                        .setName("validation_stopped")
                        .setNeedsOperator(true))
                .build();

        assertThat(RunningPeer.facts("lab", status, Optional.empty(), Optional.empty(), List.of("lab")))
                .noneMatch(Finding::isWrong);
        assertThat(RunningPeer.facts("other", status, Optional.empty(), Optional.empty(), List.of("lab")))
                .anyMatch(Finding::isWrong);
    }
}
