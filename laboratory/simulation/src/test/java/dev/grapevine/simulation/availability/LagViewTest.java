package dev.grapevine.simulation.availability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.admin.ListedPeer;
import dev.grapevine.replication.page.NetworkView;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.state.Lag;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The lag that operators see, and that the gateway acts on. */
class LagViewTest extends OneOrganisation {
    private static List<Long> lagsSeenBy(SimulatedPeer peer) {
        return NetworkView.of(peer.node()).channels().get(0).members().getPeersList().stream()
                .map(ListedPeer::getLag)
                .toList();
    }

    @Test
    void aStaleAnnouncementIsNoLagButAFullDiskIs() {
        FillingDisk disk = new FillingDisk();
        SimulatedPeer leader = add(OneOrganisation::leading);
        leader.standOn(disk);
        start(leader);
        SimulatedPeer follower = start(add(OneOrganisation::following));

        for (int block = 0; block < 100; block++) {
            scenario.order(1, Duration.ofMillis(300));
            assertThat(lagsSeenBy(follower)).containsExactly(0L, 0L);
        }
        disk.setFull(true);
        scenario.order(7, Duration.ofSeconds(1));

        assertThat(lagsSeenBy(follower)).containsExactlyInAnyOrder(7L, 0L);
    }

    @Test
    void blocksThatWaitForASlowLedgerCountAsLag() {
        start(add(OneOrganisation::leading));
        SimulatedPeer slow = add(OneOrganisation::leading);
        slow.syncIn(Duration.ofSeconds(10));
        start(slow);

        scenario.order(300);
        network.run(Duration.ofSeconds(5));
        assertThat(slow.channel().orElseThrow().state().lag()).isEqualTo(Lag.FAR);

        network.run(A_WHILE);
        assertThat(slow.channel().orElseThrow().state().lag()).isEqualTo(Lag.NONE);
    }
}
