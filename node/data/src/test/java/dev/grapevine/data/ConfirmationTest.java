package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A write is confirmed by a stored successor only if that contains it. */
class ConfirmationTest {
    private final DataNetwork network = new DataNetwork(1, 3);
    private final DataNetwork.Peer writer = network.peers.get(0);
    private final List<Integer> having = new ArrayList<>();

    private Entry add() {
        return writer.write(
                CounterShares.addition(writer.store(), "counter/test", writer.data.session(), 1, network.now()));
    }

    private void confirm(Entry entry) {
        writer.data.confirm(Scope.EVERYBODY, entry, 3, having::add);
    }

    @BeforeEach
    void start() {
        network.run(Duration.ofSeconds(3));
    }

    @Test
    void additionsAreConfirmedWhileMoreFollowWithinEachRoundTrip() {
        network.hop = Duration.ofMillis(40);
        List.of(add(), add(), add()).forEach(this::confirm);
        for (int more = 0; more < 200 && having.size() < 3; more++) {
            add();
            network.run(Duration.ofMillis(1));
        }
        assertThat(having).containsExactly(3, 3, 3);
        for (DataNetwork.Peer peer : List.copyOf(network.peers)) {
            DataNetwork.Peer restarted = network.crash(peer);
            network.run(Duration.ofNanos(1));
            assertThat(CounterShares.total(restarted.store(), "counter/test", network.now()))
                    .isGreaterThanOrEqualTo(3);
        }
    }

    @ParameterizedTest
    @CsvSource({"same, 3", "other, 1"})
    void aReplacedValueIsConfirmedOnlyByAnEqualOne(String next, int expected) {
        confirm(writer.write(Statement.of("map/test", "key", ByteString.copyFromUtf8("same"))));
        writer.put("key", next);
        network.run(Duration.ofSeconds(11));
        assertThat(having).containsExactly(expected);
    }
}
