package dev.grapevine.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.health.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MembershipFindingsTest {
    private final TestNetwork network = new TestNetwork(7);
    private final List<TestPeer> peers = network.capable(4);

    /** Returns the findings that any peer has had within so many seconds. */
    private Set<String> within(int seconds) {
        Set<String> seen = new TreeSet<>();
        for (int second = 0; second < seconds; second++) {
            network.run(Duration.ofSeconds(1));
            peers.forEach(peer -> peer.discovery.check().forEach(finding -> seen.add(peer + " " + finding.name())));
        }
        return seen;
    }

    private void fallsSilent() {
        within(10);
        assertThat(within(10)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {-600, 600})
    void onlyThePeerWithTheWrongClockReportsIt(int seconds) {
        assertThat(within(20)).isEmpty();
        peers.get(1).loop.setClockOffset(Duration.ofSeconds(seconds));
        assertThat(within(10)).containsExactly("p1 clock_differs");
        assertThat(peers.get(1).discovery.check().get(0).reason()).contains(seconds < 0 ? "behind" : "ahead");

        peers.get(1).loop.setClockOffset(Duration.ZERO);
        fallsSilent();
    }

    @Test
    void aPeerThatIsReachedOnlyThroughOthersIsReportedByThePeerThatHasDialledIt() {
        assertThat(within(20)).isEmpty();
        network.cut((from, to) -> peers.subList(0, 2).containsAll(List.of(from, to)));
        assertThat(within(10)).containsExactly("p1 route_lost");
        Discovery reporting = peers.get(1).discovery;
        assertThat(reporting.check().get(0).severity()).isEqualTo(Severity.WARNING);

        reporting.needRoute("p0:7051");
        assertThat(reporting.check().get(0).severity()).isEqualTo(Severity.ERROR);
        within(301);
        assertThat(reporting.check().get(0).severity()).isEqualTo(Severity.WARNING);

        network.cut((from, to) -> false);
        fallsSilent();
    }

    @Test
    void overloadedPeersThatRespondLateOnTheirLinksAreNoLostRoutes() {
        assertThat(within(20)).isEmpty();

        network.pingsTimeOut = true;
        network.slowDown(peer -> Duration.ofMillis(400));

        assertThat(within(60)).isEmpty();
    }

    @Test
    void lostMessagesAndADeadPeerAreNoLostRoutes() {
        assertThat(within(20)).isEmpty();
        network.loseMessages(0.05);
        assertThat(within(60)).isEmpty();
        peers.remove(0).crash();
        assertThat(within(30)).isEmpty();
    }

    @Test
    void aMissingBootstrapPeerMattersOnlyToAPeerThatIsAlone() {
        peers.add(network.open(TestNetwork.ORG1, "alone", "late:7051"));
        peers.add(network.open(TestNetwork.ORG1, "member", "late:7051", "p0:7051"));
        assertThat(within(10)).containsExactly("alone bootstrap_unreachable");

        network.open(TestNetwork.ORG1, "late");
        within(20);
        fallsSilent();
    }
}
