package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.data.DataNetwork.Peer;
import dev.grapevine.data.watch.EventWatch;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventWatchTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final DataNetwork network = new DataNetwork(1, 3);
    private final Peer first = network.peers.get(0);
    private final Peer second = network.peers.get(1);
    private final Peer listening = network.peers.get(2);

    private static Statement event(String name, String value, Duration timeToLive) {
        return Statement.of("event/test", name, ByteString.copyFromUtf8(value)).withTimeToLive(timeToLive);
    }

    private static void publish(Peer peer, String value) {
        peer.write(event(peer.data.newKey(), value, HOUR));
    }

    private static List<String> listen(Peer peer, boolean replays) {
        List<String> heard = new ArrayList<>();
        peer.data.watch(
                Scope.EVERYBODY,
                new EventWatch(
                        "event/test",
                        replays,
                        event -> heard.add(event.written().orElseThrow().toStringUtf8())));
        return heard;
    }

    private List<String> heardByALateMember() {
        List<String> heard = listen(network.add("late"), true);
        network.run(Duration.ofMinutes(1));
        return heard;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -30, 30})
    void theNewestEventOfANameHidesThoseOfOtherPublishers(int skewSeconds) {
        List<String> connected = listen(listening, true);
        second.node.setClockOffset(Duration.ofSeconds(skewSeconds));
        first.write(event("deploy", "7", HOUR));
        network.run(SECOND);
        second.write(event("deploy", "8", HOUR));
        network.run(SECOND);

        assertThat(connected).containsExactly("7", "8");
        assertThat(listen(first, true)).containsExactly("8");
        assertThat(heardByALateMember()).containsExactly("8");
    }

    @Test
    void aReplacedEventDoesNotReturnWhenItsSuccessorExpires() {
        first.write(event("deploy", "7", HOUR));
        network.run(SECOND);
        second.write(event("deploy", "8", SECOND));
        network.run(Duration.ofMinutes(1));

        assertThat(heardByALateMember()).isEmpty();
    }

    @Test
    void connectedAndLateMembersHearEachPublisherInOrder() {
        network.jitter = Duration.ofMillis(20);
        network.loss = 0.1;
        network.repetition = 0.1;
        List<String> connected = listen(listening, true);
        for (int number = 0; number < 256; number++) {
            publish(first, "a" + number);
            publish(second, "b" + number);
            network.run(Duration.ofMillis(3));
        }

        for (List<String> heard : List.of(heardByALateMember(), connected)) {
            for (String prefix : List.of("a", "b")) {
                assertThat(heard)
                        .filteredOn(value -> value.startsWith(prefix))
                        .isEqualTo(IntStream.range(0, 256)
                                .mapToObj(number -> prefix + number)
                                .toList());
            }
        }
    }

    /** Publishes an event that reaches nobody, because its publisher loses it too. */
    private Entry lose() {
        network.run(SECOND);
        Entry lost = first.write(event("lost", "lost", HOUR));
        publish(first, "next");
        first.store().remove(lost);
        return lost;
    }

    @Test
    void aLostEventDelaysOnlyItsPublisherAndOnlyForFiveSeconds() {
        List<String> heard = listen(listening, true);
        Entry lost = lose();
        publish(second, "other");
        for (int seconds = 0; seconds < 4; seconds++) {
            network.run(SECOND);
            publish(first, "more");
        }
        assertThat(heard).containsExactly("other");
        network.run(Duration.ofMillis(1_100));
        assertThat(heard).containsExactly("other", "next", "more", "more", "more", "more");

        listening.store().put(lost);
        assertThat(heard).hasSize(7).endsWith("lost");
    }

    @Test
    void theWaitEndsAlthoughMissingEventsKeepArriving() {
        List<String> heard = listen(listening, true);
        network.divide(peer -> peer == first ? 1 : 0);
        List<Entry> events = IntStream.range(0, 40)
                .mapToObj(number -> first.write(event("name" + number, "value", HOUR)))
                .toList();
        for (int place = 39; place > 9; place--) {
            assertThat(heard).isEmpty();
            listening.store().put(events.get(place));
            network.run(Duration.ofMillis(1_010));
        }
        assertThat(heard).hasSize(30);
    }

    @Test
    void nobodyWaitsForAnEventThatHasExpiredOrIsReplacedByItsSuccessor() {
        first.write(event("brief", "brief", SECOND));
        network.run(Duration.ofSeconds(2));
        first.write(event("deploy", "7", HOUR));
        first.write(event("deploy", "8", HOUR));
        network.run(SECOND);

        assertThat(listen(listening, true)).containsExactly("8");
    }

    /** The second event waits for one that was replaced before it was spread. */
    @Test
    void anEventDoesNotExpireWhileItWaits() {
        network.run(SECOND);
        List<String> heard = listen(listening, true);
        first.write(event("progress", "replaced", HOUR));
        first.write(event("brief", "brief", Duration.ofSeconds(3)));
        first.write(event("progress", "done", HOUR));

        network.run(Duration.ofSeconds(3));

        assertThat(heard).containsExactly("brief", "done");
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 3600})
    void aMemberThatJoinsABusyTopicSoonHearsEveryNewEventInOrder(int secondsToLive) {
        network.jitter = Duration.ofMillis(20);
        lose();
        IntConsumer publishing = number -> {
            first.write(event("key" + number, "" + number, Duration.ofSeconds(secondsToLive)));
            network.run(Duration.ofMillis(20));
        };
        IntStream.range(0, 600).forEach(publishing);
        List<String> heard = listen(network.add("late"), true);

        IntStream.range(600, 1100).forEach(publishing);
        network.run(SECOND);

        assertThat(heard)
                .endsWith(IntStream.range(600, 1100).mapToObj(Integer::toString).toArray(String[]::new));
    }

    @Test
    void aListenerWithoutReplayDoesNotWaitForEarlierEvents() {
        lose();
        network.run(SECOND);
        List<String> heard = listen(listening, false);
        publish(first, "new");
        network.run(SECOND);

        assertThat(heard).containsExactly("new");
    }

    @Test
    void aPublisherContinuesItsOrderAfterARenewal() {
        publish(first, "before");
        network.run(SECOND);
        Peer renewed = network.renew(first);
        network.run(Duration.ofSeconds(5));
        List<String> heard = listen(listening, true);
        network.divide(peer -> peer == listening ? 1 : 0);
        Peer late = network.add("late");
        late.side = 2;
        List<String> heardLate = listen(late, true);
        network.run(Duration.ofMillis(1));
        late.store().put(renewed.write(event("after", "after", HOUR)));
        network.heal();
        network.run(Duration.ofSeconds(10));

        assertThat(heardLate).isEqualTo(heard).containsExactly("before", "after");
    }
}
