package dev.grapevine.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.node.Await;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Why others do not see a node, where the others are Go peers. */
@FabricScenario
class DoctorTest {
    private static final Duration SOON = Duration.ofSeconds(90);

    @Test
    void aNodeBesideGoPeersIsToldThatTheyAcceptItAndHowToAskForMore() {
        try (FabricNetwork network = FabricNetwork.start("doctor")) {
            GrapevineNode node = network.joinGrapevine();

            String bootstrap = network.peer0().address();
            Await.until(
                    SOON,
                    "the doctor has asked for the channel's members",
                    () -> node.doctor()
                            .contains("channel " + FabricNetwork.CHANNEL + ": " + bootstrap
                                    + " does not report which peers it sees"));

            assertThat(node.doctor())
                    .contains("\"ok\":true")
                    .contains(bootstrap + " responds and accepts this peer")
                    .contains("whether other peers can is unknown")
                    .contains("only to its writers");
        }
    }
}
