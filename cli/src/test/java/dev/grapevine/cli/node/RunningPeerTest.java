package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.node.doctor.Finding;
import dev.grapevine.node.doctor.Finding.Level;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.OrganisationAgreement;
import dev.grapevine.proto.admin.OrganisationAgreement.Result;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunningPeerTest {
    @Test
    void onlyEqualCommitHashesAreGoodAndOnlyDifferencesAreWrong() {
        ChannelAgreement.Builder agreement = ChannelAgreement.newBuilder();
        for (Result result :
                List.of(Result.SAME_COMMIT_HASH, Result.SAME_CODES, Result.NOT_COMPARED, Result.DIFFERENT)) {
            agreement.addOrganisations(OrganisationAgreement.newBuilder().setResult(result));
        }

        assertThat(RunningPeer.agreement("lab", agreement.build()))
                .extracting(Finding::level)
                .containsExactly(Level.GOOD, Level.NOTE, Level.NOTE, Level.WRONG);
        assertThat(RunningPeer.agreement(
                                "lab", agreement.setFork("B and C agree").build())
                        .get(0)
                        .text())
                .contains("WRONG  channel lab has forked: B and C agree", "grapevine ledger rebuild");
    }
}
