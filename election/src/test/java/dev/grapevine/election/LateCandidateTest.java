package dev.grapevine.election;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.election.Organisation.Peer;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPlainRivalIsContestedAtFabricsPace(boolean alreadyLeads) {
        Organisation organisation = new Organisation(1, 2);
        Peer ours = organisation.peers.get(0);
        ours.othersArePlain = true;
        ours.standsIn = !alreadyLeads;
        organisation.lose(1);
        organisation.startAll();
        organisation.runFor(alreadyLeads ? 7 : 2);
        ours.sent.clear();

        ours.election.receive(new LeadershipMessages(
                        Organisation.CHANNEL, organisation.peers.get(1).id(), 1)
                .declaration()
                .getLeadershipMsg());
        organisation.runFor(2);

        assertThat(ours.sent).isEmpty();
        organisation.heal();
        organisation.runFor(6);
        assertThat(organisation.leaders()).containsExactly(0);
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
