package dev.grapevine.node.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.memory.DeadAddress;
import dev.grapevine.data.Scope;
import dev.grapevine.data.lease.Lease;
import dev.grapevine.data.lease.Lease.Terms;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.node.Member;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The bounds of closing, catching up and announcing, which the drawn deployments do not measure. */
class ComingAndGoingTest {
    private final Hosts hosts = new Hosts(1);
    private final Host first = hosts.add("web0").start();
    private final Host second = hosts.add("web1").seededBy(List.of(first)).start();

    ComingAndGoingTest() {
        hosts.run(15);
    }

    private Duration timeOf(CompletableFuture<?> result) {
        long begun = hosts.time.nanoTime();
        hosts.await(result);
        return Duration.ofNanos(hosts.time.nanoTime() - begun);
    }

    private static boolean isComplete(Host host) {
        return host.member().data().entries().isComplete(Scope.EVERYBODY);
    }

    @Test
    void closeHandsOverWritesThatTheRateLimitHasDelayed() {
        IntStream.range(0, 3_000).forEach(key -> first.write(Scope.EVERYBODY, "key" + key));

        assertThat(hosts.await(first.close())).isZero();
        assertThat(second.keys(Scope.EVERYBODY)).hasSize(3_000);
    }

    @Test
    void closeEndsInTimeAndCountsWhatNobodyHasConfirmed() {
        hosts.cutOff(List.of(first));
        first.write(Scope.EVERYBODY, "key");
        CompletableFuture<Integer> closed = first.close();

        assertThat(timeOf(closed)).isLessThan(Duration.ofMillis(5_500));
        assertThat(closed).isCompletedWithValue(1);
    }

    @Test
    void membersThatCloseTogetherNeitherWaitForNorRelyOnEachOther() {
        first.write(Scope.EVERYBODY, "key");
        hosts.run(1);
        CompletableFuture<Integer> left = first.close().thenCombine(second.close(), Integer::sum);

        assertThat(timeOf(left)).isLessThan(Duration.ofSeconds(1));
        assertThat(left).isCompletedWithValue(2);
    }

    @Test
    void aNewMemberWaitsForItsOnlySeedButAFounderDoesNot() {
        Host late = hosts.add("late");
        Host waiting = hosts.add("waiting").seededBy(List.of(late)).start();
        Host founder = hosts.add("founder");
        founder.seededBy(List.of(founder, hosts.add("absent"))).start();
        hosts.run(60);
        assertThat(isComplete(founder)).isTrue();
        assertThat(waiting.member().startFindings()).singleElement().asString().contains(late.address);

        late.start();
        hosts.run(60);
        assertThat(waiting.member().startFindings()).isEmpty();
    }

    @Test
    void aMemberThatHasRunBeforeDoesNotWaitForALostSeed() {
        first.crash(DeadAddress.SILENT);
        hosts.await(second.close());
        second.start();
        hosts.run(12);

        assertThat(isComplete(second)).isTrue();
    }

    @Test
    void aNewcomerThatRestartsKeepsWaitingForTheData() {
        first.write(Scope.EVERYBODY, "key");
        hosts.cutOff(List.of(first, second));
        Host one = hosts.add("one");
        Host other = hosts.add("other");
        List.of(one, other)
                .forEach(host -> host.seededBy(List.of(first, one, other)).start());
        hosts.run(30);
        hosts.await(one.close());
        one.start();
        hosts.run(30);
        assertThat(List.of(one, other)).noneMatch(ComingAndGoingTest::isComplete);

        hosts.cutOff(List.of());
        hosts.run(60);
        assertThat(List.of(one, other)).allMatch(ComingAndGoingTest::isComplete);
        assertThat(one.keys(Scope.EVERYBODY)).containsExactly("key");
    }

    @Test
    void aClusterWithoutDataRestartsAfterACrashThatItsSeedHasNotSurvived() {
        Host third = hosts.add("web2").seededBy(List.of(first)).start();
        hosts.run(25);
        List.of(first, second, third).forEach(host -> host.crash(DeadAddress.SILENT));
        List.of(second, third).forEach(Host::start);
        hosts.run(30);

        assertThat(List.of(second, third)).allMatch(ComingAndGoingTest::isComplete);
    }

    @Test
    void closeRepeatsTheFailedHandoverOfADrain() {
        first.write(Host.WORKERS, "early");
        hosts.run(1);
        hosts.cutOff(List.of(first));
        first.write(Host.WORKERS, "key");
        first.drain(true);
        hosts.run(6);
        hosts.cutOff(List.of());
        hosts.time.runUntil(() -> hosts.isWhole() && !seenMetadata().isEmpty(), Duration.ofMinutes(1));

        assertThat(hosts.await(first.close())).isZero();
        assertThat(second.keys(Host.WORKERS)).contains("key");
    }

    /** Closes a host, and returns the scopes for which {@code Cluster.close()} would fail. */
    private List<Scope> owedAfterClose(Host host) {
        Member member = host.member();
        hosts.await(host.close());
        return member.owedData();
    }

    @Test
    void aDrainedMemberHandsItsWritesOverHoweverLateItReturns() {
        hosts.cutOff(List.of(first));
        first.write(Host.WORKERS, "key");
        first.drain(true);
        hosts.run(15);

        hosts.cutOff(List.of());
        hosts.run(60);

        assertThat(second.keys(Host.WORKERS)).containsExactly("key");
        assertThat(owedAfterClose(first)).isEmpty();
    }

    @Test
    void theLastMemberOfAGroupHandsItsWritesToALaterOne() {
        second.drain(true);
        hosts.run(15);
        first.write(Host.WORKERS, "key");
        first.drain(true);
        hosts.run(15);

        second.drain(false);
        hosts.run(5);

        assertThat(second.keys(Host.WORKERS)).containsExactly("key");
    }

    @Test
    void aMemberThatRestartsOutsideAGroupHandsOverWhatIsOnItsDisk() {
        hosts.cutOff(List.of(first));
        first.write(Host.WORKERS, "key");
        assertThat(owedAfterClose(first)).containsExactly(Host.WORKERS);

        first.start().drain(true);
        hosts.run(15);
        hosts.cutOff(List.of());
        hosts.run(60);

        assertThat(owedAfterClose(first)).isEmpty();
        assertThat(second.keys(Host.WORKERS)).containsExactly("key");
    }

    @Test
    void aDrainedMemberOwesNoWriteThatHasBeenReplaced() {
        second.write(Host.WORKERS, "key");
        hosts.run(1);
        hosts.cutOff(List.of(first));
        first.drain(true);
        second.write(Host.WORKERS, "key");
        hosts.run(15);

        hosts.cutOff(List.of());
        hosts.run(60);

        assertThat(owedAfterClose(first)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(DeadAddress.class)
    void aMemberOwesItsWritesToOneThatHasFailedAlsoAfterARestart(DeadAddress remains) {
        second.crash(remains);
        hosts.run(30);
        first.write(Scope.EVERYBODY, "key");
        assertThat(owedAfterClose(first)).containsExactly(Scope.EVERYBODY);

        first.start();
        hosts.run(30);
        assertThat(owedAfterClose(first)).containsExactly(Scope.EVERYBODY);

        List.of(first, second).forEach(Host::start);
        hosts.run(30);
        assertThat(owedAfterClose(second)).isEmpty();
        assertThat(owedAfterClose(first)).as("the last member").isEmpty();
    }

    @Test
    void aMemberThatClosesRightAfterItsStartWaitsForItsSeed() {
        for (Scope scope : List.of(Scope.EVERYBODY, Host.WORKERS)) {
            for (int millis = 0; millis < 40; millis += 2) {
                Host brief = hosts.add("brief").seededBy(List.of(first));
                brief.conditionTime = Duration.ofMillis(150);
                String key = "key" + millis;
                brief.start().write(scope, key);
                hosts.time.runFor(Duration.ofMillis(millis));

                assertThat(owedAfterClose(brief)).isEmpty();
                assertThat(List.of(first, second))
                        .anyMatch(host -> host.keys(scope).contains(key));
            }
        }
    }

    @Test
    void aDrainedMemberGetsNoLeaseOfTheGroup() {
        first.drain(true);
        CompletableFuture<Lease> taken = new CompletableFuture<>();

        first.execute(member -> member.data()
                .leases()
                .take(new Terms(Host.WORKERS, "job", Duration.ofSeconds(5), List.of("web1")), taken::complete));

        assertThat(hosts.await(taken).reason()).map(why -> why.reason()).contains("foreign-scope");
    }

    @Test
    void newMetadataArrivesAtOnceAndAFloodOfItIsThinnedOut() {
        first.drain(true);
        hosts.time.runFor(Duration.ofMillis(300));
        assertThat(seenMetadata().toStringUtf8()).isEqualTo("draining");

        long changes = IntStream.range(0, 40)
                .mapToObj(number -> {
                    first.execute(member -> member.updateMetadata(ByteString.copyFromUtf8("load " + number), () -> {}));
                    hosts.time.runFor(Duration.ofMillis(250));
                    return seenMetadata();
                })
                .distinct()
                .count();
        hosts.run(2);

        assertThat(changes).isBetween(10L, 25L);
        assertThat(seenMetadata().toStringUtf8()).isEqualTo("load 39");
    }

    private ByteString seenMetadata() {
        List<NetworkMember> seen = second.member().membership().alive();
        return seen.get(0).metadata();
    }

    @Test
    void aLostMemberIsSoughtForDaysAtALowRateAndThenForgotten() {
        Host third = hosts.add("web2").seededBy(List.of(first)).start();
        hosts.run(15);
        hosts.await(first.close());
        third.crash(DeadAddress.REFUSES);
        hosts.run(200);
        hosts.await(second.close());
        assertThat(second.disk.loadLost()).map(lost -> lost.address()).containsExactly(third.address);

        second.clockOffset = Duration.ofDays(6);
        second.start();
        hosts.run(60);
        // This member has an empty disk and no seeds, so only the search can find it.
        Host returned = hosts.add("web2", third.address).start();
        hosts.run(30);
        assertThat(hosts.isWhole()).isTrue();

        returned.crash(DeadAddress.REFUSES);
        hosts.run(200);
        hosts.await(second.close());
        second.clockOffset = Duration.ofDays(14);
        second.start();
        hosts.run(15);
        assertThat(second.disk.loadLost()).isEmpty();
    }
}
