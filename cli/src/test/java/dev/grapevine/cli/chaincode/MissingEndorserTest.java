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
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
@Tag("full")
class MissingEndorserTest {
    private static final String BOTH = "--policy=AND('Org1MSP.peer', 'Org2MSP.peer')";
    private static final Call PUT = Call.of("shop", List.of("put", "apple", "red"));

    @Test
    void anEndorsementIsRepeatedUntilAStoppedPeerIsBack(@TempDir Path directory)
            throws IOException, InterruptedException {
        int port = Ports.free();
        try (ChaincodeNetwork network = new ChaincodeNetwork(directory);
                ScriptedChaincode shop = new ScriptedChaincode(network.deploy("shop", port, BOTH), port);
                Connection connection = network.org1.connect()) {
            GatewayClient client = new GatewayClient(connection, CHANNEL.name());
            network.org2.running.close();
            awaitAbsenceOfOrg2(network);

            CompletableFuture<?> call = CompletableFuture.supplyAsync(
                    () -> client.endorse(PUT, List.of()), task -> new Thread(task).start());
            eventually(() -> assertThat(shop.invocations).hasValueGreaterThan(1));
            network.org2.start();

            assertThat(call.join()).isNotNull();
        }
    }

    private static void awaitAbsenceOfOrg2(ChaincodeNetwork network) {
        eventually(() -> assertThat(network.org1.running.peers(CHANNEL).join())
                .noneMatch(peer -> peer.member().endpoint().equals(network.org2.address)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEndorsementThatNeedsARemovedOrganisationIsNotRepeated(boolean hasStoppedBefore, @TempDir Path directory)
            throws IOException, InterruptedException {
        int port = Ports.free();
        try (ChaincodeNetwork network = new ChaincodeNetwork(directory);
                ScriptedChaincode shop = new ScriptedChaincode(network.deploy("shop", port, BOTH), port);
                Connection connection = network.org1.connect()) {
            GatewayClient client = new GatewayClient(connection, CHANNEL.name());
            client.endorse(PUT, List.of());
            if (hasStoppedBefore) {
                network.org2.running.close();
            }
            long height = network.org1.height();
            network.removeOrg2();
            eventually(() -> assertThat(network.org1.height()).isGreaterThan(height));
            awaitAbsenceOfOrg2(network);
            shop.invocations.set(0);

            assertThatThrownBy(() -> client.endorse(PUT, List.of())).hasMessageContaining("no combination of peers");

            assertThat(shop.invocations).hasValue(1);
        }
    }
}
