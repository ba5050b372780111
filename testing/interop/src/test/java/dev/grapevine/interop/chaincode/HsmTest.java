package dev.grapevine.interop.chaincode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.pem.PemKey;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.pkcs11.SoftHsm;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.Test;

/** The Grapevine peer has its key only in SoftHSM, and is the only peer of its organisation that can endorse. */
@FabricScenario
class HsmTest {
    private static final int TRANSACTIONS = 1000;
    private static final int CLIENTS = 50;

    @Test
    void goPeersAcceptItsGossipAndItsEndorsements() throws Exception {
        assumeTrue(SoftHsm.isInstalled(), SoftHsm.MISSING);
        try (FabricNetwork network = FabricNetwork.start("hsm")) {
            String pkiId = network.grapevine().pkiId();
            GrapevineNode node = network.joinGrapevine(moveKeyIntoHsm(network).variables());
            Await.until(
                    Shop.SOON,
                    "all Go peers list the peer",
                    () -> network.goPeers().stream().allMatch(peer -> network.lists(peer, node.address())));
            network.goPeers().forEach(peer -> peer.log().mark());

            try (ChaincodeServer unused = Shop.deploy(network, List.of(node))) {
                assertThat(submit(node, network.goPeers()))
                        .hasSize(TRANSACTIONS * network.goPeers().size())
                        .containsOnly(TxValidationCode.VALID);
            }

            // Without valid alive messages, Go peers would drop the peer after 25 s.
            Await.stays(
                    Duration.ofSeconds(30),
                    "all Go peers list the peer",
                    () -> network.goPeers().stream().allMatch(peer -> network.lists(peer, node.address())));
            assertThat(network.goPeers())
                    .allSatisfy(peer -> assertThat(peer.log().warnings(pkiId)).isEmpty());
            Await.until(
                    Shop.SOON,
                    "the doctor has checked the token",
                    () -> node.doctor().contains("signs with the key of the enrollment certificate"));
            assertThat(node.doctor() + node.page() + node.log().lines())
                    .contains("CORE_PEER_BCCSP_PKCS11_PIN")
                    .doesNotContain(SoftHsm.PIN);
        }
    }

    private static SoftHsm moveKeyIntoHsm(FabricNetwork network) throws IOException {
        String name = network.grapevine().name();
        Path msp = network.grapevine()
                .organisation()
                .peer(name.substring(0, name.indexOf('.')))
                .resolve("msp");
        Path keyFile = onlyFile(msp.resolve("keystore"));
        SoftHsm hsm = new SoftHsm(network.folder().resolve("hsm"));
        hsm.add(
                PemText.read(onlyFile(msp.resolve("signcerts"))).certificates().get(0),
                Pem.first(PemText.read(keyFile).text())
                        .flatMap(PemKey::of)
                        .orElseThrow()
                        .key());
        Files.delete(keyFile);
        return hsm;
    }

    private static Path onlyFile(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.findFirst().orElseThrow();
        }
    }

    /** Commits the transactions through one peer, and returns the codes that the validators have given them. */
    private static List<TxValidationCode> submit(LabPeer endorser, List<? extends LabPeer> validators)
            throws Exception {
        List<String> ids = new ArrayList<>();
        ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
        try (Connection connection = endorser.organisation().connectAs("User1", endorser)) {
            GatewayClient gateway = new GatewayClient(connection, FabricNetwork.CHANNEL);
            List<Callable<String>> transactions = IntStream.range(0, TRANSACTIONS)
                    .<Callable<String>>mapToObj(number -> () -> {
                        GatewayClient.Endorsed endorsed = gateway.endorse(Shop.put("key" + number), List.of());
                        gateway.commit(endorsed);
                        return endorsed.id();
                    })
                    .toList();
            for (Future<String> id : clients.invokeAll(transactions)) {
                ids.add(id.get());
            }
        } finally {
            clients.shutdownNow();
        }
        List<TxValidationCode> codes = new ArrayList<>();
        for (LabPeer validator : validators) {
            try (Connection connection = validator.organisation().connectAs("User1", validator)) {
                ids.forEach(id -> codes.add(new GatewayClient(connection, FabricNetwork.CHANNEL)
                        .status(id)
                        .getResult()));
            }
        }
        return codes;
    }
}
