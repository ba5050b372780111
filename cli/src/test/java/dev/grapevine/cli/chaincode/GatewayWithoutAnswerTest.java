package dev.grapevine.cli.chaincode;

import static dev.grapevine.cli.chaincode.ChaincodeNetwork.CHANNEL;
import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.GatewayClient.Call;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.state.KeyChange;
import dev.grapevine.proto.state.KeyChanges;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A gateway whose own ledger refuses a read gets the answer from a sibling. */
@Tag("system")
@Tag("full")
class GatewayWithoutAnswerTest {
    private static final Call HISTORY = Call.of("grapevine", List.of("GetHistoryForKey", "shop", "apple"));
    private static final Call GET = Call.of("shop", List.of("get", "apple"));

    @AutoClose
    private final ChaincodeNetwork network;

    @AutoClose
    @SuppressWarnings("UnusedVariable") // JUnit closes it
    private final ScriptedChaincode shop;

    private final ChaincodeNetwork.Peer gateway;
    private final GatewayClient.Endorsed first;

    GatewayWithoutAnswerTest(@TempDir Path directory) throws IOException {
        network = new ChaincodeNetwork(directory);
        gateway = network.strict;
        int port = Ports.free();
        shop = new ScriptedChaincode(network.deploy("shop", port), port);
        try (Connection connection = network.org1.connect()) {
            GatewayClient client = new GatewayClient(connection, CHANNEL.name());
            first = client.endorse(put("red"), List.of());
            client.commit(first);
        }
        network.settle();
    }

    private static Call put(String value) {
        return Call.of("shop", List.of("put", "apple", value));
    }

    private void awaitOthers() {
        eventually(() -> assertThat(gateway.announcedBy(network.org1)).contains("shop:1"));
    }

    @Test
    void aPeerWithoutStateHasASiblingEvaluateAndEndorseUntilNoSiblingIsLeft() throws IOException {
        gateway.running.close();
        Files.writeString(LedgerFile.PRE_RESET_HEIGHT.in(gateway.storage(), CHANNEL), "1000");
        gateway.start();
        awaitOthers();
        eventually(() -> assertThat(gateway.announcedBy(network.org2)).contains("shop:1"));

        try (Connection connection = gateway.connect()) {
            GatewayClient client = new GatewayClient(connection, CHANNEL.name());
            assertThat(client.evaluate(GET).toStringUtf8()).isEqualTo("red");
            client.commit(client.endorse(put("green"), List.of()));
            assertThatThrownBy(() -> client.endorse(Call.of("shop", List.of("no such function")), List.of()))
                    .hasMessageContaining("failed to endorse transaction")
                    .hasMessageContaining("reported by " + network.org1.address);

            network.org1.running.close();

            String cause = "channel lab was rolled back or restored";
            assertThatThrownBy(() -> client.endorse(put("blue"), List.of())).hasMessageContaining(cause);
            eventually(() -> assertThatThrownBy(() -> client.evaluate(GET)).hasMessageContaining(cause));
            assertThat(gateway.announcedBy(network.org2))
                    .as("the other organisation, which is not asked")
                    .contains("shop:1");
        }
    }

    @Test
    void aPeerFromASnapshotHasASiblingTellAHistoryAndAnEarlierStatus() throws IOException {
        Path snapshot = network.org1.running.admin().snapshot(CHANNEL).join();
        gateway.running.close();
        PrivateFiles.deleteTree(gateway.storage());
        gateway.start();
        gateway.running.join(snapshot).join().value();
        awaitOthers();

        try (Connection connection = gateway.connect()) {
            GatewayClient client = new GatewayClient(connection, CHANNEL.name());
            assertThat(KeyChanges.parseFrom(client.evaluate(HISTORY)).getChangesList())
                    .extracting(KeyChange::getTransactionId)
                    .containsExactly(first.id());
            assertThat(client.status(first.id()).getResult()).isEqualTo(TxValidationCode.VALID);
        }
        assertThat(gateway.ledger("history", "-n", "shop", "apple").err())
                .contains("lacks the key history before its snapshot");
    }
}
