package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.data.DataNetwork.Peer;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OwnWatchTest {
    private static final Statement VALUE = Statement.of("own/test", "", ByteString.EMPTY);

    private final DataNetwork network = new DataNetwork(1, 2);
    private final Peer owner = network.peers.get(0);
    private final Peer other = network.peers.get(1);
    private final ListenerCopy copy = new ListenerCopy();

    @Test
    void anExpiryIsARemoval() {
        copy.follow(other.data);
        owner.write(VALUE);
        owner.write(VALUE.withTimeToLive(Duration.ofSeconds(2)));
        network.run(Duration.ofMillis(1_900));
        assertThat(copy.own).containsOnlyKeys(owner.name());
        network.run(Duration.ofMillis(200));
        assertThat(copy.own).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMemberThatWasAwayForMonthsLearnsOfARemoval(boolean byExpiry) {
        network.onStart = peer -> copy.follow(peer.data);
        owner.write(VALUE);
        network.run(Duration.ofSeconds(30));
        network.remove(other);
        owner.write(byExpiry ? VALUE.withTimeToLive(Duration.ofSeconds(1)) : Statement.deletion("own/test", ""));
        for (int month = 0; month < 2; month++) {
            network.skip(Duration.ofDays(30));
            network.run(Duration.ofMinutes(11));
        }

        network.crash(other);
        network.run(Duration.ofMillis(1));
        assertThat(copy.own).containsOnlyKeys(owner.name());
        network.run(Duration.ofSeconds(10));
        assertThat(copy.own).isEmpty();
    }
}
