package dev.grapevine.data.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.data.Scope;
import dev.grapevine.proto.extension.DataLease;
import dev.grapevine.proto.extension.LeaseVotes;
import dev.grapevine.proto.extension.VoterRecord;
import dev.grapevine.proto.health.HealthFinding;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A voter's name has one vote, whichever hosts claim it. {@code -Dleases.seeds=10000} runs more seeds. */
class NamesakesTest {
    private static final Lease.Terms TERMS = terms("a", "b", "c");

    private final LeaseNetwork network = new LeaseNetwork(1, List.of("a", "b", "c", "d", "e"));

    private static Lease.Terms terms(String... voters) {
        return new Lease.Terms(Scope.EVERYBODY, "report", Duration.ofSeconds(10), List.of(voters));
    }

    private void useOnce(Lease.Terms terms) {
        try (Lease lease = network.take("d", terms)) {
            assertThat(lease.reason()).isEmpty();
        }
        network.run(10);
    }

    private String replaced(String voter) {
        useOnce(TERMS);
        String old = network.replaceKeepingHost(voter);
        network.run(10);
        return old;
    }

    private List<String> findings(String host) {
        return network.member(host).leases.findings().stream()
                .map(HealthFinding::name)
                .toList();
    }

    @Test
    void aReturningHostIsRetiredForGoodAndItsSuccessorVotes() {
        String old = replaced("a");
        network.restart(old);
        network.run(10);
        assertThat(findings(old)).containsExactly("voter_replaced");
        assertThat(findings("a")).isEmpty();

        network.crash("b");
        assertThat(network.take(old, TERMS).holds()).isTrue();

        network.cutOff.add(old);
        network.restart(old);
        network.run(1);
        assertThat(findings(old)).containsExactly("voter_replaced");
    }

    @Test
    void aTakerDiscardsTheVoteOfAHostThatHasNotLearntOfItsSuccessor() {
        replaced("a");
        String old = network.replaceKeepingHost("a");
        network.run(10);
        network.cutOff.add(old);
        // The old host's polls are lost until their backoff is long, and then it reaches b.
        network.restart(old);
        network.run(100);
        network.cutOff.add("b");

        assertThat(List.of(network.take(old, TERMS), network.take("e", TERMS)))
                .map(Lease::holds)
                .containsExactly(false, true);
    }

    @Test
    void aReplacementRenewsNothingBeforeEnoughVotersHaveRecordedIt() {
        useOnce(TERMS);
        Lease first = network.take("d", TERMS);
        String old = network.replaceKeepingHost("a");
        network.cutOff.addAll(List.of(old, "c", "e"));
        network.restart(old);
        network.run(30);

        assertThat(List.of(first, network.take("e", TERMS))).map(Lease::holds).containsExactly(false, true);
    }

    @Test
    void aReplacementWhoseClockIsBehindStillSucceedsItsPredecessor() {
        network.clockOffsets.put("a", Duration.ofDays(-400));
        String old = replaced("a");
        network.restart(old);
        network.run(10);

        assertThat(findings(old)).containsExactly("voter_replaced");
        assertThat(findings("a")).isEmpty();
    }

    @Test
    void aListThatTheOldHostHasNeverSeenDoesNotRetireItsSuccessor() {
        String old = replaced("a");
        useOnce(terms("a", "d", "e"));
        network.restart(old);
        network.run(30);

        assertThat(findings("a")).isEmpty();
        network.crash("e");
        useOnce(terms("a", "d", "e"));
    }

    @Test
    void votesFromBeforeGenerationsStayInForceAndTheirReplacedDiskIsRetired() {
        String old = replaced("a");
        Lease lease = network.take("d", TERMS);
        TERMS.voters().forEach(network::crash);
        network.disks.replaceAll((host, votes) -> withoutGenerations(votes));
        TERMS.voters().forEach(network::restart);
        network.run(1);
        assertThat(network.take("e", TERMS).holds()).isFalse();
        network.restart(old);
        network.crash("b");
        network.run(60);

        assertThat(lease.holds()).isTrue();
        assertThat(findings(old)).containsExactly("voter_replaced");
    }

    @Test
    void aRestoredBackupSucceedsItsOriginal() {
        useOnce(TERMS);
        String original = network.replaceKeepingHost("a");
        LeaseVotes.Builder restored = network.disks.get(original).toBuilder();
        restored.getRecordsBuilderList()
                .forEach(record -> record.clearDisks().clearIntroduced().clearRecovered());
        network.disks.put("a", restored.build());
        network.run(10);
        network.restart(original);
        network.run(10);

        assertThat(findings(original)).containsExactly("voter_replaced");
        assertThat(findings("a")).isEmpty();
    }

    @Test
    void twoOfFourVotersDoNotRecoverOnOppositeSidesOfAPartition() {
        Lease.Terms four = terms("a", "b", "c", "d");
        useOnce(four);
        String oldA = network.replaceKeepingHost("a");
        String oldB = network.replaceKeepingHost("b");
        network.cutOff.addAll(List.of(oldA, "b", "c"));
        List.of(oldA, oldB).forEach(network::restart);
        network.run(30);

        assertThat(List.of(network.take("c", four), network.take("d", four)))
                .map(Lease::holds)
                .containsExactly(false, false);
    }

    @Test
    void oneOfTwoVotersRecoversWithoutTheLongestWait() {
        useOnce(terms("a", "b"));
        network.replace("a");
        network.run(10);

        useOnce(terms("a", "b"));
    }

    @Test
    void aMajorityThatShrinksDuringTheWaitForVetoesGrantsNothing() {
        LeaseNetwork.Run taker = network.member("e");
        network.cutOff.add("e");
        Lease lease = new Lease(terms("a", "b", "c", "d", "e"), taker.leases, taker.node, done -> {});
        DataLease grant = DataLease.newBuilder()
                .setRound(1)
                .setGranted(true)
                .addAllGenerations(List.of(5L, 5L, 5L, 5L, 5L))
                .build();
        DataLease refusal =
                grant.toBuilder().setGranted(false).setGenerations(0, 6).build();
        taker.node.execute(() -> {
            lease.claim();
            for (String voter : List.of("a", "b", "c", "d")) {
                lease.receive(
                        voter.equals("d") ? refusal : grant,
                        taker.named(Scope.EVERYBODY, voter).orElseThrow());
            }
        });
        network.run(1);

        assertThat(lease.holds()).isFalse();
    }

    @Test
    void aHalfFinishedReplacementThatBootsAgainDoesNotRetireItsSuccessor() {
        useOnce(TERMS);
        network.crash("c");
        network.replace("a");
        network.run(10);
        String abandoned = network.replaceKeepingHost("a");
        network.restart("c");
        network.run(60);
        network.restart(abandoned);
        network.run(10);

        assertThat(findings("a")).isEmpty();
        assertThat(findings(abandoned)).containsExactly("voter_replaced");
    }

    private static LeaseVotes withoutGenerations(LeaseVotes votes) {
        LeaseVotes.Builder earlier = LeaseVotes.newBuilder().setFloor(votes.getFloor());
        for (VoterRecord record : votes.getRecordsList()) {
            earlier.addRecordsBuilder()
                    .setScope(record.getScope())
                    .addAllVoters(record.getVotersList())
                    .addAllDisks(record.getDisksList())
                    .setRecovered(record.getRecovered())
                    .setFloor(record.getFloor())
                    .setIntroduced(record.getIntroduced());
        }
        return earlier.addAllGiven(votes.getGivenList()).build();
    }

    @Test
    void holdersNeverOverlapWhileHostsAreReplacedAndReturn() {
        long seeds = Long.getLong("leases.seeds", 20);

        assertThat(LongStream.range(0, seeds).map(NamesakesTest::tenures).sum()).isGreaterThan(3 * seeds);
    }

    /** Any voter is replaced at any moment, also during another's recovery, and its old hosts keep running or return. */
    private static long tenures(long seed) {
        LeaseNetwork world = new LeaseNetwork(seed, List.of("a", "b", "c", "d", "e", "f"));
        RandomGenerator random = world.random;
        Lease.Terms terms = List.of(TERMS, terms("a", "b", "c", "d"), terms("a", "b", "c", "d", "e"))
                .get(random.nextInt(3));
        List<Lease> held = new ArrayList<>(List.of(world.take("f", terms)));
        List<String> hosts = new ArrayList<>(world.running.keySet());
        world.run(5);
        for (int step = 0; step < 150; step++) {
            String host = hosts.get(random.nextInt(hosts.size()));
            switch (random.nextInt(12)) {
                case 0 -> {
                    world.cutOff.clear();
                    hosts.stream().filter(each -> random.nextBoolean()).forEach(world.cutOff::add);
                }
                case 1 -> world.heal();
                case 2 -> world.loss = random.nextDouble(0.2);
                case 3 -> world.restart(host);
                case 4 -> held.forEach(Lease::close);
                case 5 -> replaceUnlessAlone(world, terms, hosts);
                default -> {
                    for (String taker : List.of(host, hosts.get(random.nextInt(hosts.size())))) {
                        LeaseNetwork.Run run = world.member(taker);
                        run.node.execute(() -> run.leases.take(terms, lease -> check(seed, held, lease)));
                    }
                }
            }
            world.time.runFor(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 300 : 8_000)));
        }
        return held.size();
    }

    /** The last voter is never replaced, and every replacement hears from it once, so none takes the list for a new one. */
    private static void replaceUnlessAlone(LeaseNetwork world, Lease.Terms terms, List<String> hosts) {
        String voter = terms.voters().get(world.random.nextInt(terms.voters().size() - 1));
        String witness = terms.voters().get(terms.voters().size() - 1);
        if (world.loss == 0 && world.cutOff.contains(voter) == world.cutOff.contains(witness)) {
            String old = world.replaceKeepingHost(voter);
            hosts.add(old);
            world.restart(old);
            world.run(1);
        }
    }

    private static void check(long seed, List<Lease> held, Lease lease) {
        if (lease.holds()) {
            assertThat(held).as("holders with seed %d", seed).noneMatch(Lease::holds);
            assertThat(lease.token())
                    .as("token with seed %d", seed)
                    .isGreaterThan(held.get(held.size() - 1).token());
            held.add(lease);
        }
    }
}
