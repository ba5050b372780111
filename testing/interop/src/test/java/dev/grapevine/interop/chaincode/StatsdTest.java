package dev.grapevine.interop.chaincode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.node.Await;
import dev.grapevine.node.metrics.StatsdServer;
import java.nio.file.Files;
import java.util.List;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.junit.jupiter.api.Test;

/** A Go peer and a Grapevine peer do the same work and report it to StatsD. The lab's directory gets what each has sent. */
@FabricScenario
class StatsdTest {
    @Test
    void commonMetricsHaveEqualNamesAndKinds() throws Exception {
        try (FabricNetwork network = FabricNetwork.start("statsd");
                StatsdServer ofGo = new StatsdServer();
                StatsdServer ofGrapevine = new StatsdServer()) {
            network.peer0().stop();
            network.peer0().start(ofGo.variables());
            List<LabPeer> peers = List.of(network.joinGrapevine(ofGrapevine.variables()), network.peer0());
            try (ChaincodeServer unused = Shop.deploy(network, peers)) {
                peers.forEach(StatsdTest::transact);
                Await.until(
                        Shop.SOON,
                        "both peers have reported",
                        () -> ofGo.hasReportedATransaction() && ofGrapevine.hasReportedATransaction());
            }
            Files.write(network.folder().resolve("statsd-go.txt"), ofGo.lines());
            Files.write(network.folder().resolve("statsd-grapevine.txt"), ofGrapevine.lines());

            assertThat(StatsdServer.differences(ofGo.lines(), ofGrapevine.lines()))
                    .isEmpty();
        }
    }

    private static void transact(LabPeer peer) {
        try (Connection connection = peer.organisation().connectAs("User1", peer)) {
            GatewayClient gateway = new GatewayClient(connection, FabricNetwork.CHANNEL);
            EndorserGrpc.newBlockingStub(connection.channel())
                    .processProposal(gateway.propose(Shop.put("a")).signed());
            gateway.commit(gateway.endorse(Shop.put(peer.name()), List.of()));
        }
    }
}
