package dev.grapevine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.peer.page.NetworkView;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class NetworkViewTest {
    @Test
    void aChannelMissesTheDeadThatWereInItAndNoOthers() {
        Scenario scenario = Scenario.running(1, 3);
        SimulatedPeer watcher = scenario.peer(0);
        SimulatedPeer member = scenario.peer(1);
        SimulatedPeer outsider = scenario.peer(2);
        outsider.node().leave(scenario.network().channel());
        scenario.within(Duration.ofSeconds(30), "the leave is known", () -> watcher.channelMembers() == 1);

        member.crash();
        outsider.crash();
        scenario.within(Duration.ofSeconds(60), "both are missed", () -> watcher.membersAlive() == 0);

        NetworkView view = NetworkView.of(watcher.node());
        assertThat(view.peers())
                .filteredOn(peer -> peer.state() == NetworkView.State.GONE)
                .hasSize(2);
        assertThat(view.channels().get(0).gone()).containsExactly(member.pkiId());
    }
}
