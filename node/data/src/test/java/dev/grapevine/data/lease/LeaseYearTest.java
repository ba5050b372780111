package dev.grapevine.data.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.data.Scope;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks a virtual year of one lease against a model. {@code -Dleases.years=1000} runs more seeds. */
@Tag("full")
class LeaseYearTest {
    private static final List<String> MEMBERS = List.of("a", "b", "c", "d", "e", "f");

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("leases.years", 6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void holdersNeverOverlapTokensGrowAndAFreeLeaseStaysFree(long seed) {
        Year year = new Year(seed);
        while (year.network.time.nanoTime() < Duration.ofDays(365).toNanos()) {
            year.episode();
        }
        assertThat(year.tenures).isGreaterThan(20);
    }

    private static final class Year {
        private final LeaseNetwork network;
        private final RandomGenerator random;
        private final Lease.Terms terms;
        private Optional<Lease> latest = Optional.empty();
        private int tenures;

        Year(long seed) {
            network = new LeaseNetwork(seed, MEMBERS);
            random = network.random;
            terms = new Lease.Terms(
                    Scope.EVERYBODY,
                    "report",
                    Duration.ofSeconds(random.nextInt(20, 120)),
                    MEMBERS.subList(0, random.nextBoolean() ? 3 : 5));
        }

        void episode() {
            takeFreeLease("after a quiet time");
            network.run(2);
            switch (random.nextInt(8)) {
                case 0 -> releaseAndRestart();
                case 1 -> replaceAllVoters();
                case 2 -> stayDownForAMonth();
                default -> contend();
            }
            network.heal();
            network.run(10);
            latest.ifPresent(Lease::close);
            network.time.runFor(Duration.ofHours(random.nextInt(2, 200)));
            network.renew(any(MEMBERS));
        }

        private String any(List<String> names) {
            return names.get(random.nextInt(names.size()));
        }

        private void takeFreeLease(String when) {
            Lease lease = network.take(any(MEMBERS), terms);
            assertThat(lease.holds()).as("a free lease is granted %s", when).isTrue();
            check(lease);
        }

        /** A crashed holder counts until its time is over, because its work may continue elsewhere. */
        private void check(Lease lease) {
            if (lease.holds()) {
                assertThat(latest.filter(Lease::holds)).as("a second holder").isEmpty();
                assertThat(lease.token())
                        .as("the fencing token")
                        .isGreaterThan(latest.map(Lease::token).orElse(0L));
                latest = Optional.of(lease);
                tenures++;
            }
        }

        private void releaseAndRestart() {
            latest.ifPresent(Lease::close);
            for (String member : MEMBERS) {
                network.run(1);
                network.restart(member);
            }
            takeFreeLease("after a rolling restart");
        }

        private void replaceAllVoters() {
            if (random.nextBoolean()) {
                latest.ifPresent(Lease::close);
            }
            for (String voter : terms.voters()) {
                network.replace(voter);
                network.run(10);
            }
            check(network.take(any(MEMBERS), terms));
        }

        private void stayDownForAMonth() {
            MEMBERS.forEach(network::restart);
            network.time.runFor(terms.duration().multipliedBy(2));
            MEMBERS.forEach(network::crash);
            network.time.runFor(Duration.ofDays(30));
            MEMBERS.forEach(network::renew);
            takeFreeLease("after a month");
        }

        /** Members compete during partitions, message loss and crashes, while one voter keeps losing its disk. */
        private void contend() {
            String unlucky = any(terms.voters());
            network.loss = random.nextDouble(0.2);
            for (int step = 0; step < 20; step++) {
                String member = any(MEMBERS);
                switch (random.nextInt(9)) {
                    case 0 -> partition();
                    case 1 -> network.restart(member);
                    case 2 -> network.renew(member);
                    case 3 -> network.replace(unlucky);
                    case 4 -> latest.ifPresent(Lease::close);
                    default -> {
                        LeaseNetwork.Run run = network.member(member);
                        run.node.execute(() -> run.leases.take(terms, this::check));
                    }
                }
                network.time.runFor(Duration.ofMillis(random.nextInt(random.nextBoolean() ? 300 : 8_000)));
            }
        }

        private void partition() {
            network.cutOff.clear();
            MEMBERS.stream().filter(each -> random.nextInt(3) == 0).forEach(network.cutOff::add);
        }
    }
}
