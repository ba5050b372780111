package dev.grapevine.cli.chaincode;

import static dev.grapevine.cli.chaincode.ChaincodeNetwork.CHANNEL;
import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.GatewayClient.Call;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
@Tag("full")
class RemovedOrganisationTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEndorsementThatNeedsARemovedOrganisationIsNotRepeated(boolean hasStoppedBefore, @TempDir Path directory)
            throws IOException, InterruptedException {
        int port = Ports.free();
        try (ChaincodeNetwork network = new ChaincodeNetwork(directory);
                ScriptedChaincode shop = new ScriptedChaincode(
                        network.deploy("shop", port, "--policy=AND('Org1MSP.peer', 'Org2MSP.peer')"), port);
                Connection connection = network.org1.connect()) {
            GatewayClient client = new GatewayClient(connection, CHANNEL.name());
            Call put = Call.of("shop", List.of("put", "apple", "red"));
            client.endorse(put, List.of());
            if (hasStoppedBefore) {
                network.org2.running.close();
            }
            long height = network.org1.height();
            network.removeOrg2();
            eventually(() -> assertThat(network.org1.height()).isGreaterThan(height));
            eventually(() -> assertThat(network.org1.running.peers(CHANNEL).join())
                    .noneMatch(peer -> peer.member().endpoint().equals(network.org2.address)));
            shop.invocations.set(0);

            assertThatThrownBy(() -> client.endorse(put, List.of())).hasMessageContaining("no combination of peers");

            assertThat(shop.invocations).hasValue(1);
        }
    }
}
