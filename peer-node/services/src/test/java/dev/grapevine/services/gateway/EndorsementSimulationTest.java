package dev.grapevine.services.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.services.RecordedLedger;
import dev.grapevine.services.gateway.VirtualConsortium.Ending;
import dev.grapevine.services.gateway.VirtualConsortium.Fault;
import dev.grapevine.services.gateway.failover.RemoteNode;
import dev.grapevine.services.gateway.failover.VirtualClock;
import dev.grapevine.services.plan.ModelledPolicies;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Endorsements through the real planner, round and connections, in virtual time. */
@Tag("slow")
class EndorsementSimulationTest {
    private static final Duration DEADLINE = Duration.ofSeconds(15);

    @AutoClose
    private static RecordedLedger ledger;

    @BeforeAll
    static void open(@TempDir Path folder) throws IOException {
        ledger = new RecordedLedger(folder);
    }

    @Test
    void anEndorsementSucceedsExactlyIfSomeWorkingPeersSatisfyThePolicies() {
        VirtualClock.forSeeds(30, clock -> {
            int organisations = clock.random().nextInt(2, 6);
            ModelledPolicies policies = ModelledPolicies.random(organisations, true, clock.random());
            check(
                    clock,
                    organisations,
                    policies,
                    working -> LongStream.range(1, 1L << working.size())
                            .anyMatch(subset -> policies.accept(BitSet.valueOf(new long[] {subset}).stream()
                                    .mapToObj(working::get)
                                    .toList())));
        });
    }

    /** These policies name an organisation once, so a subset satisfies them only if all working peers do. */
    @Test
    @Tag("full")
    void soItDoesWithUpToFiftyOrganisations() {
        VirtualClock.forSeeds(20, clock -> {
            int organisations = clock.oneOf(List.of(8, 16, 30, 50));
            ModelledPolicies policies = ModelledPolicies.random(organisations, false, clock.random());
            check(clock, organisations, policies, policies::accept);
        });
    }

    /** An endorser without a measurement counts as the nearest. */
    @Test
    void aRefusalWithAnErrorMeasuresTheDistanceToo() {
        VirtualClock.forSeeds(3, clock -> {
            VirtualConsortium network = new VirtualConsortium(
                    ledger, clock, ModelledPolicies.random(2, false, clock.random()), List.of(2, 2));
            network.peers.forEach(peer -> network.inject(peer, Fault.OVERLOADED));

            List<RemoteNode> asked = network.endorse(DEADLINE, false).asked().stream()
                    .filter(peer -> !peer.equals(VirtualConsortium.SELF))
                    .map(peer -> new RemoteNode(peer, peer, TestGateway.ORG1, List.of()))
                    .toList();

            assertThat(network.connections.times().farthest(asked)).isPositive();
        });
    }

    private static void check(
            VirtualClock clock, int organisations, ModelledPolicies policies, Predicate<List<String>> oracle) {
        Random random = clock.random();
        VirtualConsortium network = new VirtualConsortium(
                ledger,
                clock,
                policies,
                random.ints(organisations, 1, 3).boxed().toList());
        boolean isTransient = random.nextInt(4) == 0;
        Predicate<List<String>> suffice = working ->
                oracle.test(working.stream().filter(policies::mayRead).toList())
                        && (!isTransient || working.stream().anyMatch(EndorsementSimulationTest::isOurs));
        // The second set of faults meets what the gateway has learnt from the first.
        for (int phase = 0; phase < 2; phase++) {
            List<Fault> kinds =
                    random.nextBoolean() ? List.of(Fault.values()) : List.of(clock.oneOf(List.of(Fault.values())));
            List<String> working = survivors(network.peers, suffice, random);
            network.peers.stream()
                    .filter(peer -> !working.contains(peer))
                    .forEach(peer -> network.inject(peer, clock.oneOf(kinds)));

            Ending ending = network.endorse(Duration.ofSeconds(clock.oneOf(List.of(5, 15, 60))), isTransient);

            assertThat(ending.status().isOk())
                    .as("success of %s under %s", ending, network.faults)
                    .isEqualTo(suffice.test(working));
            assertThat(ending.status().getCode()).as("%s", ending).isNotEqualTo(Code.UNKNOWN);
            if (ending.status().isOk()) {
                assertThat(policies.accept(ending.endorsers()))
                        .as("validity of %s", ending)
                        .isTrue();
                assertThat(ending.endorsers()).doesNotHaveDuplicates().isSubsetOf(working);
            } else if (kinds.equals(List.of(Fault.OVERLOADED)) && suffice.test(network.peers)) {
                assertThat(ending.status().getCode())
                        .as("the status of an overload")
                        .isEqualTo(Code.UNAVAILABLE);
            }
            network.heal();
            clock.time.runFor(Duration.ofMinutes(1));
        }
        assertThat(network.asked)
                .as("those who saw a proposal")
                .allMatch(peer -> isOurs(peer) || policies.mayRead(peer));
    }

    /** Mostly leaves just enough peers, which is the hardest case. */
    private static List<String> survivors(List<String> peers, Predicate<List<String>> suffice, Random random) {
        List<String> victims = new ArrayList<>(peers);
        Collections.shuffle(victims, random);
        if (random.nextInt(3) == 0) {
            return victims.subList(random.nextInt(victims.size()), victims.size());
        }
        List<String> working = new ArrayList<>(peers);
        for (String victim : victims) {
            working.remove(victim);
            if (!suffice.test(working)) {
                working.add(victim);
            }
        }
        return working;
    }

    private static boolean isOurs(String peer) {
        return peer.startsWith("org0.");
    }

    @ParameterizedTest
    @CsvSource({"3, 2, 1, HANGS", "3, 0, 1, HANGS", "3, 2, 1, DROPS_PACKETS", "3, 2, 1, FAILS_SLOWLY"})
    @Tag("full")
    void noClientWaitsForAFailedOrganisationUntilItHasRecovered(
            int organisations, int firstFailed, int count, Fault fault) {
        VirtualClock clock = new VirtualClock(1);
        VirtualConsortium network = new VirtualConsortium(
                ledger, clock, ModelledPolicies.majorityOf(organisations), Collections.nCopies(organisations, 1));
        Supplier<Ending> call = () -> {
            clock.time.runFor(Duration.ofSeconds(2));
            return network.endorse(DEADLINE, false);
        };
        Duration healthy = Stream.generate(call)
                .limit(20)
                .skip(10)
                .map(Ending::took)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        List<String> failed = network.peers.subList(firstFailed, firstFailed + count);
        failed.forEach(peer -> network.inject(peer, fault));
        assertThat(Stream.generate(call).limit(20))
                .allMatch(ending -> ending.status().isOk());
        clock.time.runFor(Duration.ofMinutes(10));
        network.asked.clear();

        assertThat(Stream.generate(call).limit(80)).allSatisfy(ending -> {
            assertThat(ending.took()).isLessThan(healthy.multipliedBy(2));
            assertThat(ending.endorsers()).hasSize(organisations / 2 + 1);
            assertThat(ending.asked()).hasSameSizeAs(ending.endorsers());
        });
        assertThat(network.asked).filteredOn(failed::contains).as("probes").hasSizeLessThanOrEqualTo(20 * count);

        network.heal();
        assertThat(Stream.generate(call).limit(40).flatMap(ending -> ending.endorsers().stream()))
                .containsAll(failed);
    }

    @Test
    @Tag("full")
    void noClientWaitsForTwentyFourOfFiftyOrganisations() {
        noClientWaitsForAFailedOrganisationUntilItHasRecovered(50, 1, 24, Fault.HANGS);
    }

    /** Fabric's gateway asks organisations 2 and 3 only while organisation 1 fails. */
    @Test
    void aProbeTakesNoTransientDataToAFurtherOrganisation() {
        VirtualClock clock = new VirtualClock(1);
        VirtualConsortium network = ofFour(clock, ModelledPolicies.anyOf(List.of(List.of(0, 1), List.of(2, 3))));
        network.peers.subList(1, 4).forEach(peer -> network.inject(peer, Fault.FAILS));
        network.endorse(DEADLINE, false);
        network.heal();
        clock.time.runFor(Duration.ofMinutes(1));
        network.asked.clear();

        assertThat(network.endorse(DEADLINE, true).status()).isEqualTo(Status.OK);

        assertThat(network.asked).isEqualTo(network.peers.subList(0, 2));
    }

    @Test
    void aProbeTakesTransientDataToTheSiblingOfAnEndorser() {
        VirtualClock clock = new VirtualClock(1);
        VirtualConsortium network = new VirtualConsortium(ledger, clock, ModelledPolicies.majorityOf(2), List.of(1, 2));
        network.peers.subList(1, 3).forEach(peer -> network.inject(peer, Fault.FAILS));
        network.endorse(DEADLINE, true);
        network.heal();
        clock.time.runFor(Duration.ofMinutes(1));
        network.asked.clear();

        network.endorse(DEADLINE, true);

        assertThat(network.asked).containsExactlyInAnyOrderElementsOf(network.peers);
    }

    @Test
    void aHurryTakesNoTransientDataToAnOrganisationThatNoLayoutHas() {
        VirtualConsortium network = ofFour(
                new VirtualClock(1),
                ModelledPolicies.anyOf(List.of(List.of(0, 1), List.of(0, 2))),
                ModelledPolicies.anyOf(List.of(List.of(1))));
        network.inject(network.peers.get(1), Fault.HANGS);

        network.endorse(Duration.ofSeconds(5), true);

        assertThat(network.asked).isEqualTo(network.peers.subList(0, 2));
    }

    private static VirtualConsortium ofFour(VirtualClock clock, Policy... policies) {
        return new VirtualConsortium(
                ledger, clock, new ModelledPolicies(List.of(policies), List.of(0, 1, 2, 3)), List.of(1, 1, 1, 1));
    }
}
