package dev.grapevine.simulation.availability;

import static dev.grapevine.simulation.Scenario.ORG1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.simulation.Scenario;
import dev.grapevine.simulation.SimulatedPeer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A second process joins the channel with the leader's identity, and with a clock that is ahead. */
class TwinInChannelTest {
    private static final List<Chaincode> INSTALLED =
            List.of(Chaincode.newBuilder().setName("cc").setVersion("1").build());

    static List<Arguments> cases() {
        List<Arguments> cases = new ArrayList<>();
        Scenario.seeds(1).forEach(seed -> {
            for (int seconds : List.of(2, 20)) {
                for (boolean sameAddress : List.of(true, false)) {
                    cases.add(Arguments.of(seed, seconds, sameAddress, true));
                    cases.add(Arguments.of(seed, seconds, sameAddress, false));
                }
            }
        });
        return cases;
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theTwinMasksNeitherStateInfoNorLeadership(long seed, int seconds, boolean sameAddress, boolean killed) {
        Scenario scenario = Scenario.running(seed, 3);
        SimulatedPeer survivor = scenario.leader(ORG1);
        survivor.loop().execute(() -> survivor.channel().orElseThrow().updateChaincodes(INSTALLED));
        scenario.order(3, Duration.ofSeconds(4));
        List<SimulatedPeer> others =
                scenario.peers().stream().filter(peer -> !peer.equals(survivor)).toList();
        SimulatedPeer twin = survivor.twin();
        String advertised = (sameAddress ? survivor : twin).address();
        twin.reconfigure(usual -> usual.with(MembershipKeys.ENDPOINT, advertised)
                .with(MembershipKeys.EXTERNAL_ENDPOINT, advertised)
                .with(MembershipKeys.BOOTSTRAP, List.of(others.get(0).address())));
        twin.start(Duration.ofMinutes(5));
        scenario.network().run(Duration.ofSeconds(seconds));

        if (killed) {
            twin.crash();
        } else {
            twin.leave();
        }

        scenario.network().run(Duration.ofSeconds(5));
        assertThat(scenario.network().isComplete()).isTrue();
        for (SimulatedPeer other : others) {
            assertThat(other.channel().orElseThrow().peers())
                    .anyMatch(peer -> peer.chaincodes().equals(INSTALLED));
        }
        scenario.network().run(Duration.ofSeconds(15));
        scenario.keepsLeader(scenario.leader(ORG1), Duration.ofSeconds(40));
        scenario.order(1);
        scenario.allBlocksArriveWithin(Duration.ofSeconds(1));
    }
}
