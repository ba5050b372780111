package dev.grapevine.simulation;

import static dev.grapevine.simulation.Scenario.ORG1;
import static dev.grapevine.simulation.Scenario.ORG2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.proto.Capability;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A peer returns with the same identity and address, but with another revision of the extensions or with none, as a Go peer. */
class ReplacedPeerTest {
    private static final List<Integer> REVISIONS = List.of(0, Capability.REVISION, 1, 0, 1, Capability.REVISION);

    /** The others dial a dead peer every 25 s, and then have to pull its state info. */
    private static final Duration FOUND = Duration.ofSeconds(25 + 15);

    record Replacement(int organisations, int peers, boolean killed, Duration away, boolean bootstrap) {}

    static List<Replacement> replacements() {
        Duration unnoticed = Duration.ofMillis(20);
        Duration suspected = Duration.ofSeconds(3);
        Duration buried = Duration.ofSeconds(40);
        return List.of(
                new Replacement(1, 2, true, unnoticed, false),
                new Replacement(1, 2, false, buried, true),
                new Replacement(1, 4, true, unnoticed, false),
                new Replacement(1, 4, false, suspected, false),
                new Replacement(2, 1, true, buried, false),
                new Replacement(2, 1, false, unnoticed, false),
                new Replacement(2, 2, true, suspected, true));
    }

    @ParameterizedTest
    @MethodSource("replacements")
    void itIsFoundAndStaysAMember(Replacement how) {
        Scenario scenario = how.organisations() == 1
                ? Scenario.starting(1, how.peers(), ORG1)
                : Scenario.starting(1, how.peers(), ORG1, ORG2);
        scenario.settles();
        SimulatedPeer peer = scenario.peer(scenario.peers().size() - 1);
        if (!how.bootstrap()) {
            peer.reconfigure(settings -> settings.with(MembershipKeys.BOOTSTRAP, List.of()));
        }

        for (int revision : REVISIONS) {
            if (how.killed()) {
                peer.crash();
            } else {
                peer.leave();
            }
            scenario.network().run(how.away());
            peer.loseDisk();
            peer.reconfigure(settings -> settings.with(ExtensionKeys.EXTENSIONS, revision > 0)
                    .with(ExtensionKeys.SHARED_DATA_ENABLED, revision == Capability.REVISION));
            peer.start();

            scenario.within(
                    FOUND,
                    "all know its revision " + revision,
                    () -> scenario.network().isComplete() && allKnow(scenario, peer, revision));
            assertThat(scenario.network().runUntil(() -> !scenario.network().isComplete(), Scenario.DECLARED_DEAD))
                    .as("a member is lost again after the change to revision " + revision)
                    .isFalse();
            scenario.order(1);
            scenario.allBlocksArriveWithin(FOUND);
        }
    }

    private static boolean allKnow(Scenario scenario, SimulatedPeer peer, int revision) {
        return scenario.peers().stream()
                .allMatch(other -> other.node()
                                .membership()
                                .lookup(peer.pkiId())
                                .map(NetworkMember::revision)
                                .orElse(-1)
                        == revision);
    }
}
