package dev.grapevine.interop.chaincode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.chaincode.ServicePackage;
import dev.grapevine.cli.demo.DemoContract;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.interop.application.Application;
import dev.grapevine.interop.application.Client;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The life of a chaincode that only our node runs, by Fabric's own commands and through Go peers. */
@FabricScenario
class ChaincodeLifeTest {
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final int PORT = 17191;
    private static final String NAME = "claims";
    private static final String POLICY =
            "OR('Org1MSP.peer', AND('Org2MSP.peer', OutOf(1, 'Org1MSP.admin', 'Org2MSP.admin')))";

    private FabricNetwork network;
    private GrapevineNode node;
    private Path collections;

    @Test
    @Tag("chaincode-lifecycle")
    @Tag("endorsement-by-gateway")
    void fromInstallationToTransactionsOfOtherGateways() throws Exception {
        try (FabricNetwork started = FabricNetwork.start("chaincode-life");
                ShimProcesses shims = new ShimProcesses(started)) {
            network = started;
            node = network.joinGrapevine();
            String id = install();
            approveAndCommit(id);

            NodeProcess wrong = shims.java(List.of(DemoContract.jar()), PORT, "another:id", Map.of());
            String fault = "the chaincode runs as 'another:id', but was installed as '" + id + "'";
            assertThat(attempt(node, "chaincode query", call("owner", "moon")).errors())
                    .contains(fault);
            assertThat(node.log().says(fault)).isTrue();
            assertThat(node.page()).contains(fault);
            Await.until(
                    SOON, "the doctor names the chaincode", () -> node.doctor().contains(fault));
            wrong.kill();

            shims.java(List.of(DemoContract.jar()), PORT, id, Map.of());
            succeed(
                    node,
                    "chaincode invoke",
                    join(call("claim", "moon", "alice"), orderer(), List.of("--waitForEvent")));
            assertThat(succeed(node, "chaincode query", call("owner", "moon"))).isEqualTo("alice");
            assertThat(node.page()).doesNotContain(fault);
            serveGoPeers();
        }
    }

    private String install() throws IOException {
        Path file = Files.write(
                network.folder().resolve("claims.tgz"),
                ServicePackage.of(NAME, "{\"address\": \"127.0.0.1:" + PORT + "\", \"dial_timeout\": \"10s\"}")
                        .toByteArray());
        String id = succeed(node, "lifecycle chaincode calculatepackageid", List.of(file.toString()));
        succeed(node, "lifecycle chaincode install", List.of(file.toString()));
        assertThat(succeed(node, "lifecycle chaincode queryinstalled", List.of()))
                .contains("Package ID: " + id + ", Label: " + NAME);
        succeed(
                node,
                "lifecycle chaincode getinstalledpackage",
                List.of("--package-id=" + id, "--output-directory=" + network.folder()));
        assertThat(network.folder().resolve(id + ".tar.gz")).hasSameBinaryContentAs(file);
        return id;
    }

    private void approveAndCommit(String id) throws IOException {
        collections = Files.writeString(network.folder().resolve("collections.json"), """
                [{"name": "plain", "policy": "OR('Org1MSP.member', 'Org2MSP.member')"},
                 {"name": "own", "policy": "OR('Org1MSP.member')", "requiredPeerCount": 1, "maxPeerCount": 2, "blockToLive": 9, "memberOnlyRead": true,
                  "memberOnlyWrite": true, "endorsementPolicy": {"signaturePolicy": "OR('Org1MSP.peer')"}}]""");
        List<String> definition = join(
                chaincode(),
                List.of(
                        "--version=1.0",
                        "--sequence=1",
                        "--signature-policy=" + POLICY,
                        "--collections-config=" + collections));
        GoPeer other = network.peer0OfOrg2();
        succeed(
                node,
                "lifecycle chaincode approveformyorg",
                join(definition, orderer(), List.of("--package-id=" + id)));
        FabricNetwork.awaitHeight(SOON, node.height(), network.goPeers());
        for (LabPeer peer : List.of(node, network.peer0())) {
            assertThat(succeed(peer, "lifecycle chaincode checkcommitreadiness", definition))
                    .contains("Org1MSP: true", "Org2MSP: false");
        }
        assertThat(succeed(node, "lifecycle chaincode queryapproved", chaincode()))
                .contains("package-id: " + id);

        succeed(other, "lifecycle chaincode approveformyorg", join(definition, orderer()));
        FabricNetwork.awaitHeight(SOON, other.height(), List.of(node));
        succeed(
                node,
                "lifecycle chaincode commit",
                join(
                        definition,
                        orderer(),
                        SampleChaincode.endorser(node.address(), node.organisation()),
                        SampleChaincode.endorser(other.address(), other.organisation())));
        assertThat(succeed(node, "lifecycle chaincode querycommitted", chaincode()))
                .isEqualTo(succeed(other, "lifecycle chaincode querycommitted", chaincode()));
    }

    /** Go peers find our node by its announcement, and honour what it has approved. */
    private void serveGoPeers() {
        GoPeer other = network.peer0OfOrg2();
        Await.until(
                SOON,
                "a Go peer names our node as endorser",
                () -> network.discoverAs(
                                "Admin",
                                other,
                                "endorsers",
                                "--channel=" + FabricNetwork.CHANNEL,
                                "--chaincode=" + NAME)
                        .output()
                        .contains(node.address()));
        assertThat(network.discover(node, "endorsers", "--channel=" + FabricNetwork.CHANNEL, "--chaincode=" + NAME))
                .contains(node.address());
        try (Application application = Client.JAVA.connect(other)) {
            application.submit(NAME, "claim", "mars", "bob");
            FabricNetwork.awaitHeight(SOON, other.height(), network.org1());
            assertThat(application.evaluate(NAME, "owner", "mars")).isEqualTo("bob");
        }

        succeed(
                network.peer0(),
                "lifecycle chaincode install",
                List.of(network.folder().resolve("claims.tgz").toString()));
        assertThat(succeed(network.peer0(), "chaincode query", call("owner", "mars")))
                .isEqualTo("bob");

        List<String> same = List.of(
                "-n", NAME, "--address=127.0.0.1:" + PORT, "--policy=" + POLICY, "--collections=" + collections);
        assertThat(network.chaincodeCommand(other, "deploy", FabricNetwork.CHANNEL, same))
                .as("the definition that Fabric's command has made of the same options")
                .contains("at sequence 1 in lab: installed, approved\n");
    }

    private static List<String> chaincode() {
        return List.of("--channelID=" + FabricNetwork.CHANNEL, "--name=" + NAME);
    }

    private static List<String> call(String... words) {
        return join(chaincode(), List.of("--ctor={\"Args\":[\"" + String.join("\",\"", words) + "\"]}"));
    }

    private List<String> orderer() {
        return List.of(
                "--orderer=" + network.ordering().entrance(),
                "--tls",
                "--cafile=" + network.orderers().tlsAuthority());
    }

    @SafeVarargs
    private static List<String> join(List<String>... parts) {
        List<String> all = new ArrayList<>();
        for (List<String> part : parts) {
            all.addAll(part);
        }
        return all;
    }

    private Command.Result attempt(LabPeer peer, String command, List<String> arguments) {
        return network.peerCommand(
                peer, join(List.of(command.split(" ", -1)), arguments).toArray(String[]::new));
    }

    private String succeed(LabPeer peer, String command, List<String> arguments) {
        Command.Result result = attempt(peer, command, arguments);
        assertThat(result.exit()).as(command + ": " + result.errors()).isZero();
        return result.output().strip();
    }
}
