package dev.grapevine.data.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.data.DataNetwork;
import dev.grapevine.data.DataNetwork.Peer;
import dev.grapevine.data.Scope;
import dev.grapevine.data.lease.Lease.Terms;
import dev.grapevine.proto.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Never two holders. {@code -Dleases.seeds=100000} tries more worlds than the normal suite. */
class LeaseTest {
    private static final Duration DURATION = Duration.ofSeconds(10);
    private static final Duration ENOUGH = Duration.ofSeconds(6);

    private final List<Lease> taken = new ArrayList<>();
    private final Map<Peer, List<Lease>> owned = new HashMap<>();
    private final List<Loan> loans = new ArrayList<>();

    /** What somebody outside knows of a lease whose peer is gone. */
    private record Loan(long claim, long end) {}

    /** The first peers vote. */
    private static Terms terms(DataNetwork network) {
        List<String> voters =
                network.peers.stream().map(Peer::name).sorted().limit(3).toList();
        return new Terms(Scope.EVERYBODY, "report", DURATION, voters);
    }

    private void take(DataNetwork network, Peer peer) {
        Terms terms = terms(network);
        peer.node.execute(() -> peer.leases.take(terms, lease -> {
            taken.add(lease);
            owned.computeIfAbsent(peer, any -> new ArrayList<>()).add(lease);
        }));
    }

    private Lease taken(DataNetwork network, Peer peer) {
        take(network, peer);
        int before = taken.size();
        network.time.runUntil(() -> taken.size() > before, ENOUGH);
        return taken.get(before);
    }

    @Test
    void onePeerHasALeaseUntilItGivesItBack() {
        DataNetwork network = new DataNetwork(1, 5);
        Lease first = taken(network, network.peers.get(0));
        network.run(DURATION.multipliedBy(5));
        Lease refused = taken(network, network.peers.get(1));

        assertThat(first.holds()).isTrue();
        assertThat(refused.holds()).isFalse();

        first.close();
        Lease second = taken(network, network.peers.get(1));

        assertThat(first.holds()).isFalse();
        assertThat(second.holds()).isTrue();
        assertThat(second.token()).isGreaterThan(first.token());
    }

    @Test
    void everybodyCanFindOutWhoHasALeaseAndOnlyThatPeerCanReleaseIt() {
        DataNetwork network = new DataNetwork(4, 5);
        Peer holder = network.peers.get(1);
        Peer other = network.peers.get(4);
        assertThat(found(network, other).value()).isEmpty();

        Lease lease = taken(network, holder);
        assertThat(found(network, other).value()).contains(new Holder(holder.identity.pkiId(), lease.token()));
        assertThat(found(network, holder).value()).isPresent();
        assertThat(other.leases.release(Scope.EVERYBODY, "report")).isFalse();
        assertThat(holder.leases.release(Scope.EVERYBODY, "report")).isTrue();
        assertThat(lease.holds()).isFalse();
        assertThat(found(network, other).value()).isEmpty();

        network.divide(peer -> peer == other ? 1 : 0);
        assertThat(found(network, other).rejection().detail()).endsWith("of the 3 voters responded");
    }

    private static Verdict<Optional<Holder>> found(DataNetwork network, Peer asker) {
        List<Verdict<Optional<Holder>>> found = new ArrayList<>();
        asker.node.execute(() -> asker.leases.find(terms(network), found::add));
        network.run(ENOUGH);
        return found.get(0);
    }

    @Test
    void theLeaseOfADeadPeerIsFreeAfterItsDuration() {
        DataNetwork network = new DataNetwork(2, 5);
        Peer dead = network.peers.get(4);
        Lease first = taken(network, dead);
        dead.node.stop();

        assertThat(taken(network, network.peers.get(3)).holds()).isFalse();
        network.run(DURATION);

        assertThat(first.holds()).isFalse();
        assertThat(taken(network, network.peers.get(3)).holds()).isTrue();
    }

    @Test
    void whoIsCutOffFromMostVotersLosesItAndTheOthersGetIt() {
        DataNetwork network = new DataNetwork(3, 5);
        Peer alone = network.peers.get(0);
        Lease first = taken(network, alone);
        network.divide(peer -> peer == alone ? 1 : 0);
        network.run(DURATION.plusSeconds(1));

        assertThat(first.holds()).isFalse();
        assertThat(taken(network, alone).holds()).isFalse();
        assertThat(taken(network, network.peers.get(4)).holds()).isTrue();
    }

    @Test
    void aLentLeaseGoesOnWhenItsPeerIsBackWithANewCertificate() {
        DataNetwork network = new DataNetwork(5, 3);
        Peer before = network.peers.get(0);
        Peer other = network.peers.get(1);
        Lease lent = taken(network, before);
        lent.lend();
        before.node.execute(before.leases::stop);
        network.run(Duration.ofSeconds(1));
        Peer after = network.renew(before);
        network.run(Duration.ofSeconds(1));
        assertThat(taken(network, other).holds()).isFalse();

        Lease resumed = resumed(network, after, lent);
        network.run(DURATION.multipliedBy(3));

        assertThat(resumed.holds()).isTrue();
        assertThat(resumed.token()).isEqualTo(lent.token());
        assertThat(resumed(network, other, lent).holds()).isFalse();

        after.node.execute(() -> after.leases.release(terms(network), lent.claimNumber(), lent.token()));
        network.run(Duration.ofSeconds(1));
        assertThat(taken(network, other).holds()).isTrue();
        assertThat(resumed(network, after, lent).holds()).isFalse();
    }

    private static Lease resumed(DataNetwork network, Peer peer, Lease lent) {
        List<Lease> resumed = new ArrayList<>();
        peer.node.execute(() -> peer.leases.resume(terms(network), lent.claimNumber(), lent.token(), resumed::add));
        network.run(ENOUGH);
        return resumed.get(0);
    }

    @Test
    void threeThatAskAtTheSameTimeAgreeOnOne() {
        for (long seed = 0; seed < 20; seed++) {
            DataNetwork network = new DataNetwork(seed, 3);
            taken.clear();
            network.peers.forEach(peer -> take(network, peer));
            network.run(ENOUGH);

            assertThat(taken).hasSize(3).filteredOn(Lease::holds).hasSize(1);
        }
    }

    @Test
    @Tag("full")
    void twoNeverHaveTheSameLease() {
        long seeds = Long.getLong("leases.seeds", 20);
        long holders = LongStream.range(0, seeds).map(this::holders).sum();

        assertThat(holders).as("leases in all").isGreaterThan(10 * seeds);
    }

    /** Five minutes with loss, repetition, lateness, cuts and crashes; returns how many had the lease one after the other. */
    private long holders(long seed) {
        DataNetwork network = new DataNetwork(seed, 5);
        RandomGenerator random = network.time.newRandom();
        network.loss = random.nextDouble(0.3);
        network.repetition = 0.2;
        network.jitter = Duration.ofMillis(1 + random.nextInt(random.nextBoolean() ? 20 : 1_000));
        network.peers.forEach(peer -> tune(peer, random));
        taken.clear();
        owned.clear();
        loans.clear();
        long holders = 0;
        long token = 0;
        for (int step = 0; step < 150; step++) {
            disturb(network, random);
            long end = network.time.nanoTime() + Duration.ofSeconds(2).toNanos();
            while (network.time.nanoTime() < end && network.time.step()) {
                List<Lease> held = taken.stream().filter(Lease::holds).toList();
                long now = network.time.nanoTime();
                assertThat(LongStream.concat(
                                        held.stream().mapToLong(Lease::claimNumber),
                                        loans.stream()
                                                .filter(loan -> now < loan.end)
                                                .mapToLong(Loan::claim))
                                .distinct())
                        .as("claims of holders with seed %d", seed)
                        .hasSizeLessThan(2);
                if (!held.isEmpty() && held.get(0).token() != token) {
                    assertThat(held.get(0).token())
                            .as("token with seed %d", seed)
                            .isGreaterThan(token);
                    token = held.get(0).token();
                    holders++;
                }
            }
        }
        return holders;
    }

    /** Clocks differ, and run differently fast. */
    private static void tune(Peer peer, RandomGenerator random) {
        peer.node.setClockDrift(random.nextInt(-10_000, 10_000));
        peer.node.setClockOffset(Duration.ofSeconds(random.nextInt(-3_600, 3_600)));
        peer.node.setWorkDuration(Duration.ofMillis(1 + random.nextInt(50)));
    }

    /** Somebody outside goes on with a lease while its peer is away, and has the peer that is back renew it. */
    private void goOn(DataNetwork network, Peer peer, Lease lease) {
        loans.add(new Loan(
                lease.claimNumber(), network.time.nanoTime() + lease.timeLeft().toNanos()));
        peer.node.execute(() -> peer.leases.resume(terms(network), lease.claimNumber(), lease.token(), resumed -> {
            taken.add(resumed);
            owned.computeIfAbsent(peer, any -> new ArrayList<>()).add(resumed);
        }));
    }

    private void disturb(DataNetwork network, RandomGenerator random) {
        Peer peer = network.peers.get(random.nextInt(5));
        switch (random.nextInt(9)) {
            case 0 -> network.divide(each -> random.nextInt(2));
            case 1 -> network.heal();
            case 2 -> {
                taken.removeAll(owned.getOrDefault(peer, List.of()));
                tune(network.crash(peer), random);
            }
            case 3 -> {
                taken.forEach(Lease::close);
                loans.clear();
            }
            case 4 -> {
                List<Lease> gone = owned.getOrDefault(peer, List.of());
                taken.removeAll(gone);
                Peer renewed = random.nextBoolean() ? network.renew(peer) : network.crash(peer);
                tune(renewed, random);
                gone.stream().filter(Lease::holds).forEach(lease -> goOn(network, renewed, lease));
            }
            default -> take(network, peer);
        }
    }
}
