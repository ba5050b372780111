package dev.grapevine.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Responses that take longer than their timeout. */
class SlowSourceTest {
    private final Network network = new Network(1, Chain.of(8));

    @Test
    void lateResponsesAreKeptAndThePeerTrailsUntilItIsLevel() {
        network.peer("source", 8);
        Peer late = network.peer("late", 1);
        late.slowness = Duration.ofSeconds(8);
        network.start();

        network.time.runFor(Duration.ofSeconds(2));
        assertThat(late.state.isTrailing()).isFalse();
        network.time.runFor(Duration.ofSeconds(3));
        assertThat(late.state.isTrailing()).isTrue();
        assertThat(network.allReach(8, Duration.ofMinutes(2))).isTrue();
        network.time.runFor(Duration.ofSeconds(2));
        assertThat(late.state.isTrailing()).isFalse();
    }

    private Peer trickler() {
        Peer trickler = network.peer("trickler", 8);
        trickler.slowness = Duration.ofHours(1);
        trickler.sending = true;
        return trickler;
    }

    @Test
    void aBusySourceIsAskedAgainOnlyAfterAMinute() {
        trickler();
        network.peer("late", 7);
        network.start();

        network.time.runFor(Duration.ofSeconds(59));
        assertThat(network.requests).hasSize(1);
        network.time.runFor(Duration.ofSeconds(10));
        assertThat(network.requests).hasSize(2);
    }

    @Test
    void aSourceThatTricklesLosesItsRangeToAnIdleOne() {
        trickler();
        network.peer("late", 7);
        network.start();
        network.time.runFor(Duration.ofMillis(500));

        network.peer("quick", 8).announce();

        assertThat(network.allReach(8, Duration.ofSeconds(3))).isTrue();
    }

    @Test
    void quickSmallResponsesOfAnotherSourceAreNoReasonToFetchALargeOneTwice() {
        Peer source = network.peer("source", 7);
        network.peer("late", 1);
        network.start();
        network.time.runUntil(() -> !network.answers.isEmpty(), Duration.ofSeconds(2));

        source.slowness = Duration.ofSeconds(2);
        source.sending = true;
        network.time.runFor(Duration.ofMillis(100));
        network.peer("quick", 8).announce();

        network.time.runFor(Duration.ofSeconds(10));

        // The slow source fetches the last block too.
        network.carried.remove(7L);
        assertThat(network.carried.values()).hasSize(6).containsOnly(1);
    }

    @Test
    void aSourceKeepsItsRangeUntilItsLinkCanShowThatALargeResponseIsArriving() {
        Peer source = network.peer("source", 8);
        network.peer("late", 1);
        network.start();
        network.time.runUntil(() -> !network.answers.isEmpty(), Duration.ofSeconds(2));

        source.slowness = Duration.ofSeconds(2);
        source.sentLately = true;
        network.time.runFor(Duration.ofMillis(1200));
        source.sending = true;
        network.time.runFor(Duration.ofSeconds(10));

        assertThat(network.carried.values()).hasSize(7).containsOnly(1);
    }

    @Test
    void aNewSourceIsTriedWithBlocksThatNobodyHasBeenAskedFor() {
        trickler().slowness = Duration.ofSeconds(5);
        network.peer("late", 1);
        network.start();
        network.time.runFor(Duration.ofMillis(3500));

        Peer other = network.peer("other", 8);
        other.slowness = Duration.ofMillis(50);
        other.announce();
        network.time.runFor(Duration.ofSeconds(10));

        assertThat(network.carried.values()).hasSize(7).containsOnly(1);
    }

    @Test
    void anUnknownSourceGetsNoArrivingRangeWhileAnotherOneHasProvedNoFaster() {
        Peer source = network.peer("source", 7);
        network.peer("late", 1);
        network.start();
        network.time.runUntil(() -> !network.answers.isEmpty(), Duration.ofSeconds(2));
        source.slowness = Duration.ofSeconds(4);
        source.sending = true;
        network.time.runFor(Duration.ofMillis(100));
        Peer measured = network.peer("measured", 8);
        measured.slowness = Duration.ofMillis(100);
        measured.announce();
        network.time.runFor(Duration.ofSeconds(1));
        network.peer("unknown", 8).announce();

        network.time.runFor(Duration.ofSeconds(10));

        network.carried.remove(7L);
        assertThat(network.carried.values()).hasSize(6).containsOnly(1);
    }

    @Test
    void aStarvedSourceKeepsItsRangeWhileAnotherOneFillsTheLink() {
        trickler();
        Peer starved = network.peer("starved", 8);
        starved.slowness = Duration.ofHours(1);

        network.peer("late", 1);
        network.start();

        network.time.runFor(Duration.ofSeconds(10));

        assertThat(network.requests).hasSize(2);
    }
}
