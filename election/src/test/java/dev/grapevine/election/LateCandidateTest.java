package dev.grapevine.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.election.Organisation.Peer;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Elections with peers that appear while another peer leads. */
class LateCandidateTest {
    @ParameterizedTest
    @CsvSource({"0, 0", "2, 1"})
    void aStandInReplacesTheLeaderOnlyWhereGoPeersAgree(int standIn, int leader) {
        Organisation organisation = new Organisation(1, 3);
        organisation.peers.get(1).start();
        organisation.runFor(7);
        organisation.peers.get(standIn).start();
        organisation.peers.get(standIn).standsIn = true;

        organisation.runFor(60);

        assertThat(organisation.leaders()).containsExactly(leader);
        assertThat(organisation.peers.get(standIn).changes).doesNotContain(false);
    }

    @Test
    void aLeaderAnswersAProposalAtOnce() {
        Organisation organisation = new Organisation(1, 2);
        organisation.peers.get(1).start();
        organisation.runFor(7);

        organisation.peers.get(0).start();
        organisation.time.runFor(Duration.ofMillis(1_200));

        assertThat(organisation.peers.get(0).election.leader())
                .contains(organisation.peers.get(1).id());
    }

    @Test
    void aFollowerWaitsAMinuteForDeclarationsBehindLargeBlocks() {
        Organisation organisation = new Organisation(1, 2);
        organisation.startAll();
        organisation.runFor(30);

        organisation.peers.get(1).delayed = true;
        organisation.lose(1);

        organisation.runFor(55);
        assertThat(organisation.leaders()).containsExactly(0);
        organisation.runFor(20);
        assertThat(organisation.leaders()).contains(1);
    }

    @ParameterizedTest
    @CsvSource({"true, 12", "false, 5"})
    void aPeerThatFindsTheLeaderLateDoesNotElectItself(boolean remembersIt, int seconds) {
        Organisation organisation = new Organisation(1, 2);
        organisation.peers.get(1).start();
        organisation.runFor(7);
        Peer returning = organisation.peers.get(0);
        returning.searching = remembersIt;
        organisation.part((one, other) -> false);

        returning.start();
        organisation.runFor(seconds);
        organisation.heal();
        returning.searching = false;
        organisation.runFor(30);

        assertThat(returning.changes).isEmpty();
    }
}
