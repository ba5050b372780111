package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.data.watch.MapWatch;
import dev.grapevine.data.watch.StateChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MapWatchTest {
    private final DataNetwork network = new DataNetwork(1, 1);
    private final DataNetwork.Peer peer = network.peers.get(0);
    private final ListenerCopy copy = new ListenerCopy();

    @Test
    void anExpiryIsADeletionAndANewMemberHearsNothingOfIt() {
        copy.follow(peer.data);
        for (int refresh = 0; refresh < 2; refresh++) {
            peer.write(Statement.of("map/test", "route", ByteString.EMPTY).withTimeToLive(Duration.ofSeconds(2)));
            network.run(Duration.ofMillis(1_900));
            assertThat(copy.map).containsKey("route");
        }
        network.run(Duration.ofMillis(200));
        assertThat(copy.map).isEmpty();

        List<StateChange<Entry>> heard = new ArrayList<>();
        network.add("fresh").data.watch(Scope.EVERYBODY, new MapWatch("map/test", heard::add));
        network.run(Duration.ofSeconds(10));
        assertThat(heard).isEmpty();
    }

    @Test
    void aListenerLearnsWhatHasChangedWhileItsScopeWasLeft() {
        DataNetwork.Peer other = network.add("other");
        copy.follow(peer.data);
        other.put("old", "1");
        network.run(Duration.ofSeconds(3));
        peer.data.leave(Scope.EVERYBODY);
        other.delete("old");
        other.put("new", "2");
        network.run(Duration.ofSeconds(3));
        assertThat(copy.map).containsOnlyKeys("old");
        peer.data.join(Scope.EVERYBODY);
        network.run(Duration.ofSeconds(3));
        assertThat(copy.map).containsOnlyKeys("new");
    }
}
