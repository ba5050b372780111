package dev.grapevine.interop;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.chaincode.SampleChaincode;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.SplitPeer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Fabric's commands learn from our node's events what has come of their transactions. */
@FabricScenario
class EventsTest {
    private static final String CHAINCODE = "sample";

    @Test
    void fabricsCommandsWaitForOurEvents() throws IOException {
        try (FabricNetwork network = FabricNetwork.start("events");
                SampleChaincode chaincode = SampleChaincode.install(network, network.goPeers())) {
            GrapevineNode node = network.joinGrapevine();
            try (SplitPeer split = new SplitPeer(network.peer0(), node)) {
                // Committing a definition waits for the events of every peer that endorses it.
                chaincode.defineWithPrivateData(CHAINCODE, 0, split.address());

                List<String> events = new ArrayList<>(List.of("--waitForEvent"));
                events.addAll(SampleChaincode.endorser(split.address(), node.organisation()));
                Command.Result made = chaincode.keep(CHAINCODE, "key", network.peer0(), events);

                // Zero only if each of these peers has told that the transaction is valid.
                assertThat(made.exit()).as(made.errors()).isZero();
            }
            // The same command as it asks for the keys of any chaincode.
            Command.Result sequence = network.peerCommand(
                    node,
                    "chaincode",
                    "query",
                    "--channelID=" + FabricNetwork.CHANNEL,
                    "--name=grapevine",
                    "--ctor={\"Args\":[\"GetState\",\"_lifecycle\",\"namespaces/fields/sample/Sequence\"]}");
            assertThat(sequence.exit()).as(sequence.errors()).isZero();
            assertThat(sequence.output()).isNotBlank();
        }
    }
}
