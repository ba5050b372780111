package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.data.DataNetwork.Peer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Publishes one round of events from members with skewed clocks, and checks what a listener has heard of it. */
final class EventModel {
    /** The events end before the next round, and before a wrong clock is corrected. */
    private static final Duration TTL = Duration.ofMinutes(5);

    private final DataNetwork network;

    private final Map<String, List<String>> byPublisher = new LinkedHashMap<>();
    private final List<String> named = new ArrayList<>();
    private final List<String> unnamed = new ArrayList<>();
    private int unique;

    EventModel(DataNetwork network) {
        this.network = network;
    }

    void publish(RandomGenerator random) {
        byPublisher.clear();
        named.clear();
        unnamed.clear();
        Duration right = Duration.between(network.time.director().wallTime(), network.now());
        List<Peer> peers = network.peers;
        peers.forEach(peer -> peer.node.setClockOffset(right.plusSeconds(random.nextInt(-25, 25))));
        for (int burst = 0; burst < 2; burst++) {
            Peer publisher = peers.get(random.nextInt(peers.size()));
            List<String> order = byPublisher.computeIfAbsent(publisher.name(), first -> new ArrayList<>());
            int placeOfNamed = random.nextInt(3);
            for (int place = 0; place < 3; place++) {
                Statement event = event(place == placeOfNamed);
                order.add(event.value().orElseThrow().toStringUtf8());
                publisher.write(event);
                network.run(Duration.ofMillis(6));
            }
            // The next publisher of the name has received this event, so its own is the newer one whatever its clock
            // says.
            network.run(Duration.ofMillis(200));
        }

        network.run(Duration.ofSeconds(2));
        peers.forEach(peer -> peer.node.setClockOffset(right));
    }

    private Statement event(boolean isNamed) {
        String value = "event" + unique++;
        (isNamed ? named : unnamed).add(value);
        return Statement.of("event/test", isNamed ? "deploy" : value, ByteString.copyFromUtf8(value))
                .withTimeToLive(TTL);
    }

    /** Requires every unnamed event and the newest named one, each of them once and in order. */
    void require(List<String> heard, Object description) {
        List<String> expected = new ArrayList<>(unnamed);
        expected.add(named.get(named.size() - 1));
        assertThat(heard).as("events of %s", description).containsAll(expected).doesNotHaveDuplicates();
        requireOrder(heard, named, description);
        byPublisher.values().forEach(order -> requireOrder(heard, order, description));
    }

    private static void requireOrder(List<String> heard, List<String> order, Object description) {
        assertThat(heard.stream().filter(order::contains).toList())
                .as("order of events of %s", description)
                .isEqualTo(order.stream().filter(heard::contains).toList());
    }
}
