package dev.grapevine.interop.chaincode;

import static dev.grapevine.interop.lab.FabricNetwork.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.Grapevine;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.node.Await;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A pruned Grapevine peer endorses and validates beside Go peers that have the whole chain. */
@FabricScenario
class PruningTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final String LARGE = "v".repeat(3000);

    private FabricNetwork network;
    private GrapevineNode node;

    @Test
    void aPrunedPeerEndorsesTheWholeHistoryAndHasTheGoPeersCommitHash() {
        try (FabricNetwork started = FabricNetwork.start("pruning")) {
            network = started;
            network.peer1().stop();
            node = network.joinGrapevine();
            List<LabPeer> peers = List.of(network.peer0(), network.peer0OfOrg2(), node);
            try (SampleChaincode chaincode = SampleChaincode.install(network, peers)) {
                chaincode.define("sample", SampleChaincode.BOTH);
                FabricNetwork.awaitHeight(SOON, network.peer0().height(), peers);
                List.of("small", LARGE, "last").forEach(value -> invoke("put", "key", value));
                long last = node.height() - 1;

                prune();
                assertThat(history()).contains("small", LARGE, "last");
                node.kill();
                node.start();
                invoke("put", "key", "later");
                assertThat(history()).contains("small", LARGE, "later");

                assertThat(network.peerCommand(node, "channel", "getinfo", "-c", CHANNEL)
                                .output())
                        .contains("\"lastBlockInSnapshot\":" + (last - 1));
                long newest = node.height() - 1;
                assertThat(ClaimedVerdict.of(node.block(newest)))
                        .isEqualTo(ClaimedVerdict.of(network.peer0OfOrg2().block(newest)));
            }
        }
    }

    @Test
    void aDisabledHistoryGivesTheGoPeersErrorAndIsRecoveredFromTheBlocks() {
        Map<String, String> disabled = Map.of("CORE_LEDGER_HISTORY_ENABLEHISTORYDATABASE", "false");
        try (FabricNetwork started = FabricNetwork.start("history-disabled")) {
            network = started;
            network.peer1().stop();
            network.peer0().stop();
            network.peer0().start(disabled);
            node = network.joinGrapevine(disabled);
            List<LabPeer> peers = List.of(network.peer0(), network.peer0OfOrg2(), node);
            try (SampleChaincode chaincode = SampleChaincode.install(network, peers)) {
                chaincode.define("sample", SampleChaincode.BOTH);
                FabricNetwork.awaitHeight(SOON, network.peer0().height(), peers);
                List.of("small", LARGE, "last").forEach(value -> invoke("put", "key", value));

                assertThat(errorOf(node))
                        .contains("GET_HISTORY_FOR_KEY failed: transaction ID: ID: history database is not enabled")
                        .isEqualTo(errorOf(network.peer0()));

                node.stop();
                node.start(Map.of("CORE_LEDGER_HISTORY_ENABLEHISTORYDATABASE", "true"));
                Await.until(
                        SOON,
                        "the history is recovered",
                        () -> queryHistory(node).exit() == 0);
                assertThat(history()).contains("small", LARGE, "last");
            }
        }
    }

    /** Returns the error of Fabric's command, without the transaction ID. */
    private String errorOf(LabPeer peer) {
        return queryHistory(peer)
                .errors()
                .lines()
                .filter(line -> line.startsWith("Error"))
                .findFirst()
                .orElseThrow()
                .replaceAll("[0-9a-f]{64}", "ID");
    }

    /** Has both kinds of peer endorse the history, and returns the pruned peer's. */
    private String history() {
        invoke("history", "key");
        return new String(HexFormat.of().parseHex(queryHistory(node).output().strip()), StandardCharsets.ISO_8859_1);
    }

    private Command.Result queryHistory(LabPeer peer) {
        return network.peerCommand(
                peer,
                "chaincode",
                "query",
                "-C",
                CHANNEL,
                "-n",
                "sample",
                "--hex",
                "-c",
                "{\"Args\":[\"history\",\"key\"]}");
    }

    private void prune() {
        StringWriter said = new StringWriter();
        List<String> words = List.of(
                "ledger",
                "prune",
                "--keep=1",
                "--channel=" + CHANNEL,
                "--peer=" + node.address(),
                "--identity=" + node.organisation().user("Admin"),
                "--msp-id=" + node.organisation().mspId().name());
        assertThat(Grapevine.run(new PrintWriter(said), words))
                .as(said.toString())
                .isZero();
    }

    /** Fabric's command submits only if both peers sign the same payload, and succeeds only if both find the transaction valid. */
    private void invoke(String... call) {
        List<String> words = new ArrayList<>(List.of(
                "chaincode",
                "invoke",
                "--channelID=" + CHANNEL,
                "--name=sample",
                "--ctor={\"Args\":[\"" + String.join("\",\"", call) + "\"]}",
                "--waitForEvent",
                "--orderer=localhost:17050",
                "--tls",
                "--cafile=" + network.orderers().tlsAuthority()));
        for (LabPeer peer : List.of(node, network.peer0OfOrg2())) {
            words.addAll(SampleChaincode.endorser(peer.address(), peer.organisation()));
        }
        Command.Result result = network.peerCommand(node, words.toArray(String[]::new));
        assertThat(result.exit()).as(result.errors()).isZero();
    }
}
