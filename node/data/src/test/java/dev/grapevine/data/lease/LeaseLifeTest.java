package dev.grapevine.data.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.data.Scope;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.extension.LeaseVotes;
import dev.grapevine.proto.health.HealthFinding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Voters are replaced, and applications learn why they do not hold a lease. */
class LeaseLifeTest {
    private static final Lease.Terms TERMS = terms("a", "b", "c");

    private final LeaseNetwork network = new LeaseNetwork(1, List.of("a", "b", "c", "d", "e"));

    private static Lease.Terms terms(String... voters) {
        return new Lease.Terms(Scope.EVERYBODY, "report", Duration.ofMinutes(1), List.of(voters));
    }

    private static String reason(Lease lease) {
        return lease.reason().orElseThrow().toString();
    }

    private long useOnce(String member, Lease.Terms terms) {
        Lease lease = network.take(member, terms);
        assertThat(lease.reason()).isEmpty();
        lease.close();
        network.run(2);
        return lease.token();
    }

    @Test
    void aVoteCountsOnlyOnceItIsSaved() {
        useOnce("d", TERMS);
        network.fullDisks.addAll(List.of("a", "b"));
        assertThat(network.take("d", TERMS).holds()).isFalse();

        network.fullDisks.remove("a");
        network.run(120);
        assertThat(network.take("d", TERMS).holds()).isTrue();
    }

    @Test
    void aHolderKeepsItsLeaseWhileAllVotersAreReplaced() {
        Lease lease = network.take("d", TERMS);
        for (String voter : TERMS.voters()) {
            network.run(10);
            network.replace(voter);
        }
        network.run(600);

        assertThat(lease.holds()).isTrue();
        assertThat(reason(network.take("e", TERMS))).isEqualTo("taken: d holds the lease");
    }

    @Test
    void aReplacedVoterRefusesWhileTheOnlyWitnessIsUnreachable() {
        useOnce("d", TERMS);
        network.cutOff.addAll(List.of("c", "e"));
        assertThat(network.take("d", TERMS).holds()).isTrue();
        network.cutOff.add("b");
        network.replace("b");

        assertThat(reason(network.take("e", TERMS))).contains("b is recovering from a lost disk");
    }

    @Test
    void votersThatLoseTheirDisksTogetherWaitForTheLongestLease() {
        long token = useOnce("d", TERMS);
        network.replace("a");
        network.replace("b");
        network.run(3_500);
        assertThat(reason(network.take("e", TERMS))).contains("is recovering");
        assertThat(network.member("a").leases.findings())
                .map(HealthFinding::name)
                .containsExactly("not_voting");
        assertThat(network.member("c").leases.findings()).isEmpty();
        network.run(200);
        assertThat(network.member("a").leases.findings()).isEmpty();

        assertThat(useOnce("e", TERMS)).isGreaterThan(token);
    }

    @Test
    void tokensContinueWithAnotherListOfVoters() {
        long token = useOnce("a", TERMS);

        assertThat(useOnce("e", terms("c", "d", "e"))).isGreaterThan(token);
    }

    @Test
    void aLateGrantDoesNotReleaseALentLease() {
        Lease lease = network.take("d", TERMS);
        lease.lend();
        network.run(1);
        lease.leave();
        network.run(1);

        // The member stops again while the responses to its request are in flight.
        LeaseNetwork.Run holder = network.member("d");
        holder.node.execute(() -> {
            holder.leases.resume(TERMS, lease.claimNumber(), lease.token(), any -> {});
            holder.leases.stop();
        });
        network.run(1);

        assertThat(reason(network.take("e", TERMS))).startsWith("taken");
    }

    @Test
    void theListsOfOneScopeDoNotEvictThoseOfAnother() {
        useOnce("d", TERMS);
        for (int list = 0; list < 260; list++) {
            Lease.Terms terms =
                    new Lease.Terms(Scope.group("other"), "report", TERMS.duration(), List.of("a", "voter" + list));
            network.member("e").leases.take(terms, any -> {});
        }
        network.run(1);

        assertThat(network.member("a").loadVotes().getRecordsList())
                .hasSize(257)
                .anyMatch(record -> record.getScope().equals(Scope.EVERYBODY.name()));
    }

    @Test
    void aRefusalNamesAMisspeltVoter() {
        assertThat(reason(network.take("d", terms("a", "bb", "cc"))))
                .contains("no-majority", "bb is not a live member");
    }

    @Test
    void aListenerLearnsOfALossBeforeTheVotesExpireButNotOfAClose() {
        List<Rejection> losses = new ArrayList<>();
        Lease closed = network.take("d", TERMS);
        closed.onLost(losses::add);
        closed.close();
        network.take("d", TERMS).onLost(losses::add);
        network.cutOff.add("d");
        network.run(58);

        assertThat(losses).singleElement().asString().contains("expired", "a has not responded");
    }

    @Test
    void aStoppedMemberEndsItsAttemptsAndLeavesItsDiskAlone() {
        network.take("d", TERMS);
        network.run(2);
        LeaseVotes saved = network.disks.get("a");
        List<Lease> taken = new ArrayList<>();
        LeaseNetwork.Run stopping = network.member("a");
        stopping.node.execute(() -> {
            stopping.leases.take(TERMS, taken::add);
            stopping.leases.stop();
        });
        network.run(600);

        assertThat(reason(taken.get(0))).startsWith("stopped");
        assertThat(network.disks.get("a")).isEqualTo(saved);
    }

    @Test
    void aReachableVoterVetoesASecondHolderUnderAnotherList() {
        useOnce("c", TERMS);
        network.crash("b");
        Lease first = network.take("c", TERMS);
        network.restart("a");
        network.restart("b");
        network.run(1);

        Lease second = network.take("d", terms("a", "b", "d"));

        assertThat(List.of(first.holds(), second.holds())).containsExactly(true, false);
        assertThat(reason(second)).isEqualTo("taken: a has voted for c under another list of voters");
        first.close();
        network.run(1);
        assertThat(useOnce("d", terms("a", "b", "d"))).isGreaterThan(first.token());
    }

    @Test
    void theWaitForVetoesDoesNotDelayTheFirstRenewal() {
        useOnce("d", TERMS);
        network.cutOff.add("c");
        Lease lease = network.take("d", new Lease.Terms(TERMS.scope(), "short", Duration.ofSeconds(1), TERMS.voters()));
        Duration afterTheWait = lease.timeLeft();
        assertThat(afterTheWait).isBetween(Duration.ofMillis(500), Duration.ofMillis(600));

        network.time.runFor(Duration.ofMillis(150));

        assertThat(lease.timeLeft()).isGreaterThan(afterTheWait);
    }
}
