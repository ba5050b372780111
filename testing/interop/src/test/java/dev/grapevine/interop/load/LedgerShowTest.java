package dev.grapevine.interop.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.interop.lab.ChannelAdministration;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

/** {@code ledger show} exports the same random transactions from a Go peer as from a Grapevine peer. */
@FabricScenario
class LedgerShowTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final int TRANSACTIONS = 150;

    private record Run(int exitCode, String output) {}

    @Test
    void aGoPeersExportIsCompleteAndEqualsOurs() throws IOException {
        try (FabricNetwork network = FabricNetwork.start("show", RandomTransactions.NETWORK)) {
            LabPeer ours = network.joinGrapevine();
            LabPeer go = network.peer0();
            long height = fill(network);

            Run export = show(go, "--from=0");

            assertThat(export.exitCode()).as(export.output()).isZero();
            assertThat(export).isEqualTo(show(ours, "--from=0"));
            List<JsonNode> lines = new ObjectMapper()
                    .readerFor(JsonNode.class)
                    .<JsonNode>readValues(export.output())
                    .readAll();
            assertThat(lines)
                    .map(line -> line.get("transaction_id").asText() + " "
                            + line.get("code").asText())
                    .containsExactlyElementsOf(idsAndCodes(go, height));
            assertThat(lines).anyMatch(line -> line.get("malformed").asBoolean());
            assertThat(lines)
                    .noneMatch(line -> line.get("malformed").asBoolean()
                            && line.get("code").asText().equals("VALID"));
            assertThat(lines.get(lines.size() - 1).get("update_signers")).isNotEmpty();

            JsonNode definition = lines.get(1);
            assertThat(definition.get("endorsers").findValuesAsText("msp_id")).containsExactly("Org1MSP", "Org2MSP");
            assertThat(show(go, definition.get("transaction_id").asText()).output())
                    .isEqualTo(definition + "\n");
            assertThat(show(go, "1:0").output()).isEqualTo(definition + "\n");
            assertThat(show(go, "--from=" + definition.get("next").asText())
                            .output()
                            .lines())
                    .containsExactlyElementsOf(export.output().lines().skip(2).toList());
            assertThat(show(go, "--from=" + height)).isEqualTo(new Run(0, ""));
            assertThat(show(go, "unknown").output()).contains("no such transaction ID [unknown]");
            assertThat(show(go, "--to=" + height).output()).contains("has no block " + height + " yet");
        }
    }

    /** Commits transactions of every kind and then a configuration, and returns the height. */
    private static long fill(FabricNetwork network) {
        FollowedChannel channel = new FollowedChannel(
                network.peer0(), List.of(network.grapevine()), network.folder().resolve("different"));
        RandomTransactions load = new RandomTransactions(Members.of(network), channel.state(), new Random(1));
        try (Connection connection =
                        network.ordering().connect(network.ordering().entrance());
                OrdererClient orderer = new OrdererClient(connection)) {
            load.definitions().forEach(orderer::submit);
            Await.until(SOON, "the chaincodes are defined", () -> {
                channel.follow();
                return channel.height() >= 2;
            });
            for (int count = 0; count < TRANSACTIONS; count++) {
                orderer.submit(load.next());
            }
            orderer.finish();
        }
        ChannelAdministration administration = new ChannelAdministration(network);
        administration.change(ConfigEdits.batchCount(77));
        Await.until(
                SOON,
                "the configuration has changed",
                () -> administration.current().sequence() == 1);
        long height = network.ordering().height("orderer");
        FabricNetwork.awaitHeight(SOON, height, List.of(network.peer0(), network.grapevine()));
        return height;
    }

    private static List<String> idsAndCodes(LabPeer peer, long height) {
        List<String> all = new ArrayList<>();
        for (long number = 0; number < height; number++) {
            Block block = peer.block(number);
            ByteString codes = ClaimedVerdict.of(block).codes();
            for (int index = 0; index < block.getData().getDataCount(); index++) {
                all.add(TransactionParser.id(block.getData().getData(index)).toStringUtf8() + " "
                        + TxValidationCode.forNumber(Byte.toUnsignedInt(codes.byteAt(index))));
            }
        }
        return all;
    }

    private static Run show(LabPeer peer, String selection) {
        StringWriter output = new StringWriter();
        int exitCode = Grapevine.run(
                new PrintWriter(output),
                List.of(
                        "ledger",
                        "show",
                        "--json",
                        "--channel=" + FabricNetwork.CHANNEL,
                        "--peer=" + peer.address(),
                        "--identity=" + peer.organisation().user("User1"),
                        "--msp-id=" + peer.organisation().mspId().name(),
                        selection));
        // A slow run also reports its progress.
        return new Run(exitCode, output.toString().replaceAll("grapevine: (waiting for|reading block) .*\\R", ""));
    }
}
