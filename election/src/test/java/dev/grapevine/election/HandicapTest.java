package dev.grapevine.election;

import static dev.grapevine.proto.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.election.Organisation.Peer;
import dev.grapevine.proto.extension.Handicap;
import java.time.Duration;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Elections with peers that should not lead, or have only just returned. */
class HandicapTest {
    @Test
    void afterAnyHistoryOneOfTheFittestLeadsAndStays() {
        forAll(200, inputs -> {
            Organisation organisation = new Organisation(inputs.longValue(), inputs.integer(1, 8));
            RandomGenerator random = organisation.time.newRandom();
            organisation.lose(inputs.integer(0, 60) / 100.0);
            organisation.startAll();
            for (int round = 0; round < 12; round++) {
                int groups = random.nextInt(1, 3);
                organisation.part((one, other) -> one.number % groups == other.number % groups);
                organisation
                        .peers
                        .get(random.nextInt(organisation.peers.size()))
                        .set(Handicap.forNumber(random.nextInt(4)));
                organisation.time.runFor(Duration.ofMillis(random.nextInt(15_000)));
            }
            organisation.heal();
            organisation.runFor(40);
            organisation.peers.forEach(peer -> peer.changes.clear());
            organisation.runFor(90);

            assertThat(organisation.leaders()).hasSize(1);
            Peer leader = organisation.peers.get(organisation.leaders().get(0));
            assertThat(organisation.peers).allSatisfy(peer -> {
                assertThat(peer.handicap).isGreaterThanOrEqualTo(leader.handicap);
                assertThat(peer.changes).isEmpty();
                assertThat(peer.trying).isFalse();
            });
        });
    }

    @Test
    void onlyAFollowerThatReachesTheOrdererRelievesTheLeader() {
        Organisation organisation = new Organisation(1, 3);
        organisation.startAll();
        organisation.runFor(30);
        Peer first = organisation.peers.get(0);
        first.sent.clear();
        organisation.peers.get(1).orderer = false;

        first.set(Handicap.NO_ORDERER);
        organisation.runFor(2);

        assertThat(organisation.leaders()).containsExactly(2);
        assertThat(organisation.peers.get(1).changes).isEmpty();
        assertThat(first.sent).as("messages that Go peers would hear").isEmpty();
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
