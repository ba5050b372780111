package dev.grapevine.services.gateway.ordering;

import static dev.grapevine.services.gateway.ordering.VirtualOrganisation.SELF;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.services.gateway.failover.VirtualClock;
import dev.grapevine.services.gateway.failover.VirtualNetwork.Link;
import dev.grapevine.services.gateway.ordering.VirtualOrganisation.Copy;
import dev.grapevine.services.gateway.ordering.VirtualOrganisation.Fate;
import dev.grapevine.services.gateway.ordering.VirtualOrganisation.Mood;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Submissions under Raft and BFT in virtual time. Each run begins with a healthy submission, and its faults begin after a second. */
class SubmissionSimulationTest {
    private static final int SEEDS = 20;
    private static final int FAULT = 1000;

    private static VirtualOrganisation organisation(VirtualClock clock, int siblings) {
        int orderers = clock.oneOf(List.of(1, 3, 4));
        VirtualOrganisation world = new VirtualOrganisation(clock, orderers, orderers == 4);
        for (int count = 0; count < siblings; count++) {
            world.addSibling(clock.random().nextBoolean());
        }
        world.submitAt(0, 5, true);
        return world;
    }

    @Test
    void anyFaultsKeepThePromises() {
        VirtualClock.forSeeds(SEEDS, clock -> {
            Random random = clock.random();
            VirtualOrganisation world = organisation(clock, random.nextInt(4));
            for (int count = random.nextInt(1, 10); count > 0; count--) {
                int at = FAULT + random.nextInt(8000);
                clock.in(at, () -> injectFault(clock, world));
                for (int when : List.of(at - random.nextInt(40), at + random.nextInt(4000))) {
                    world.submitAt(when, clock.oneOf(List.of(0, 1, 3, 5, 15, 60)), random.nextBoolean());
                }
            }
            runAndCheck(clock, world);
        });
    }

    private static void injectFault(VirtualClock clock, VirtualOrganisation world) {
        Random random = clock.random();
        int millis = clock.oneOf(List.of(10, 1000, 3000, 10_000, 400_000));
        String sibling = world.siblings.isEmpty() ? SELF : clock.oneOf(world.siblings);
        List<String> orderers = random.nextBoolean()
                ? world.orderers
                : world.orderers.stream().filter(any -> random.nextBoolean()).toList();
        Link link = clock.oneOf(List.of(Link.DROPS, Link.DROPS_RESPONSES, Link.REFUSES));
        BiConsumer<String, String> cut = (from, to) -> {
            world.network.set(from, to, link);
            clock.in(millis, () -> world.network.set(from, to, Link.UP));
        };
        switch (random.nextInt(7)) {
            case 0 -> orderers.forEach(orderer -> world.network.pause(orderer, millis));
            case 1 ->
                orderers.forEach(orderer -> {
                    world.moods.put(orderer, clock.oneOf(List.of(Mood.values())));
                    clock.in(millis, () -> world.moods.remove(orderer));
                });
            case 2 -> world.network.pause(sibling, millis);
            case 3 -> cut.accept(SELF, sibling);
            case 4 -> orderers.forEach(orderer -> cut.accept(sibling, orderer));
            default -> orderers.forEach(orderer -> cut.accept(SELF, orderer));
        }
    }

    /** A Go sibling cannot say whether it has a route, so the end of a deadline is reserved for trying each. A pause that lasts until then looks like a lost route. */
    @Test
    @Tag("full")
    void anOrdererThatOnlyPausesGetsOneCopyUntilTheTimeForGoSiblingsBegins() {
        VirtualClock.forSeeds(3 * SEEDS, clock -> {
            Random random = clock.random();
            VirtualOrganisation world = organisation(clock, random.nextInt(1, 5));
            int seconds = clock.oneOf(List.of(0, 5, 15));
            int pause = random.nextInt(1000, seconds == 5 ? 3900 : 9900);
            clock.in(FAULT, () -> world.orderers.forEach(orderer -> world.network.pause(orderer, pause)));
            random.ints(8, FAULT - 10, FAULT + pause + 100)
                    .forEach(at -> world.submitAt(at, seconds, random.nextInt(4) > 0));

            runAndCheck(clock, world);

            int reserved = List.of(0, 1500, 2000, 4000, 8000).get(world.goSiblings());
            boolean isWaitedOut = seconds == 0 || pause < 1000 * seconds - reserved - 100;
            for (Fate fate : world.fates) {
                assertSucceeded(fate);
                assertCopies(world, fate, isWaitedOut ? 1 : 1 + world.goSiblings(), "a pause of " + pause + " ms");
            }
        });
    }

    @Test
    void aLostRouteIsReplacedWithinTheDeadline() {
        VirtualClock.forSeeds(SEEDS, clock -> {
            Random random = clock.random();
            VirtualOrganisation world = organisation(clock, random.nextInt(1, 3));
            List<String> cutOff = new ArrayList<>(world.siblings.subList(1, world.siblings.size()));
            cutOff.add(SELF);
            for (String peer : cutOff) {
                Link link = clock.oneOf(List.of(Link.DROPS, Link.REFUSES));
                clock.in(FAULT, () -> world.orderers.forEach(orderer -> world.network.set(peer, orderer, link)));
            }
            List<Integer> deadlines = List.of(0, cutOff.size() == 1 ? 3 : 5, 15);
            random.ints(random.nextInt(1, 5), FAULT, 5000)
                    .forEach(at -> world.submitAt(at, clock.oneOf(deadlines), true));

            runAndCheck(clock, world);

            world.fates.forEach(SubmissionSimulationTest::assertSucceeded);
        });
    }

    @Test
    void underSteadyLoadALostRouteCostsAboutThreeSeconds() {
        VirtualClock.forSeeds(SEEDS / 4, clock -> {
            VirtualOrganisation world = organisation(clock, 1);
            clock.in(FAULT, () -> world.orderers.forEach(orderer -> world.network.set(SELF, orderer, Link.DROPS)));
            IntStream.range(0, 20).forEach(number -> world.submitAt(FAULT + 200L * number, 60, true));

            runAndCheck(clock, world);

            world.fates.forEach(SubmissionSimulationTest::assertSucceeded);
            assertThat(world.fates).allMatch(fate -> fate.took.toMillis() < 3500);
        });
    }

    @Test
    void aSilentOrdererAmongSeveralCostsTwoSeconds() {
        VirtualClock.forSeeds(SEEDS, clock -> {
            boolean isBft = clock.random().nextBoolean();
            VirtualOrganisation world = new VirtualOrganisation(clock, 4, isBft);
            world.addSibling(true);
            clock.in(FAULT, () -> world.network.pause(clock.oneOf(world.orderers), 60_000));
            clock.random().ints(12, 0, 2 * FAULT).forEach(at -> world.submitAt(at, 15, true));

            runAndCheck(clock, world);

            world.fates.forEach(SubmissionSimulationTest::assertSucceeded);
            assertThat(world.fates).allMatch(fate -> fate.took.toMillis() < 2200);
        });
    }

    @Test
    void orderersThatAdmitNoStreamForAWhileGetOneCopyOfEveryKindOfTransaction() {
        VirtualClock.forSeeds(SEEDS, clock -> {
            Random random = clock.random();
            VirtualOrganisation world = organisation(clock, random.nextInt(2));
            for (String orderer : world.orderers) {
                clock.in(FAULT, () -> world.moods.put(orderer, Mood.ADMITS_NO_STREAM));
                clock.in(FAULT + random.nextInt(500, 3500), () -> world.moods.remove(orderer));
            }
            random.ints(10, FAULT, 2 * FAULT)
                    .forEach(at -> world.submitAt(at, clock.oneOf(List.of(0, 5, 15)), random.nextBoolean()));

            runAndCheck(clock, world);

            for (Fate fate : world.fates) {
                assertSucceeded(fate);
                assertCopies(world, fate, 1, "a refused stream");
            }
        });
    }

    @Test
    void anOrdererThatAdmitsNoStreamAmongSeveralCostsNoWait() {
        VirtualClock.forSeeds(SEEDS, clock -> {
            VirtualOrganisation world =
                    new VirtualOrganisation(clock, 4, clock.random().nextBoolean());
            world.moods.put(clock.oneOf(world.orderers), Mood.ADMITS_NO_STREAM);
            clock.random().ints(12, 0, FAULT).forEach(at -> world.submitAt(at, 0, false));

            runAndCheck(clock, world);

            world.fates.forEach(SubmissionSimulationTest::assertSucceeded);
            assertThat(world.fates).allMatch(fate -> fate.took.toMillis() < 250);
        });
    }

    @Test
    void aBurstWaitsForSlowOrderersWithoutSendingThemStreamAfterStream() {
        VirtualClock.forSeeds(SEEDS / 2, clock -> {
            VirtualOrganisation world = organisation(clock, 0);
            world.orderers.forEach(orderer -> clock.in(FAULT, () -> world.readSlowly(orderer, 3000)));
            int beyondLimit = 30;
            for (int count = 0; count < VirtualOrganisation.UNREAD_STREAMS + beyondLimit; count++) {
                world.submitAt(3 * FAULT, 0, false);
            }

            runAndCheck(clock, world);

            world.fates.forEach(SubmissionSimulationTest::assertSucceeded);
            assertThat(world.refusedStreams).isLessThanOrEqualTo(beyondLimit * world.orderers.size());
        });
    }

    @Test
    void aSubmitThatNoOrdererEverAdmitsFailsInTime() {
        VirtualClock.forSeeds(SEEDS / 4, clock -> {
            VirtualOrganisation world = organisation(clock, 0);
            clock.in(FAULT, () -> world.orderers.forEach(orderer -> world.moods.put(orderer, Mood.ADMITS_NO_STREAM)));
            Fate hasty = world.submitAt(2 * FAULT, 5, false);
            Fate patient = world.submitAt(2 * FAULT, 0, false);

            runAndCheck(clock, world);

            assertThat(List.of(hasty, patient)).allMatch(fate -> fate.status.getCode() == Code.UNAVAILABLE);
            assertThat(hasty.took.toMillis()).isBetween(4000L, 4999L);
            assertThat(patient.took.toSeconds()).isBetween(29L, 30L);
        });
    }

    private static void assertSucceeded(Fate fate) {
        assertThat(fate.status.isOk() && (fate.deadline.isZero() || fate.took.compareTo(fate.deadline) < 0))
                .as("timely success of %s", fate)
                .isTrue();
    }

    /** Under BFT, one sender's messages to all orderers are one copy. */
    private static void assertCopies(VirtualOrganisation world, Fate fate, int most, String what) {
        assertThat(fate.copies).as("%s: %s", what, fate).doesNotHaveDuplicates();
        assertThat(fate.copies.stream()
                        .map(copy -> world.service.needsQuorum() ? copy.sender() : copy.toString())
                        .distinct())
                .as("%s: %s", what, fate)
                .hasSizeLessThanOrEqualTo(most);
    }

    private static void runAndCheck(VirtualClock clock, VirtualOrganisation world) {
        clock.time.runFor(Duration.ofMinutes(10));
        for (Fate fate : world.fates) {
            // Without a deadline, each route may use up the timeout. BFT copies outlive their client, as in Fabric.
            Duration limit = fate.deadline.isZero() || world.service.needsQuorum()
                    ? VirtualOrganisation.TIMEOUT.multipliedBy(2L + world.orderers.size() + world.siblings.size())
                    : fate.deadline.plusSeconds(1);
            assertThat(fate.took).as("the end of %s", fate).isNotNull().isLessThan(limit);
            assertThat(fate.status.getCode()).as("the status of %s", fate).isIn(Code.OK, Code.UNAVAILABLE);
            assertThat(fate.copies)
                    .as("grapevine-unsent of %s", fate)
                    .map(Copy::sender)
                    .isSubsetOf(fate.mayHaveSent);
            if (fate.status.isOk()) {
                assertThat(fate.copies).as("the copies of a success").isNotEmpty();
            }
            if (!fate.isRepeatable) {
                assertCopies(world, fate, 1, "a forbidden copy");
            }
        }
        assertThat(clock.time.waiting()).as("timers that never end").isZero();
    }
}
