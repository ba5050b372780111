package dev.grapevine.interop.update;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.ChangingOrganisation;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.interop.lab.CertificateIssuer;
import dev.grapevine.interop.lab.ChannelAdministration;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.Organisation;
import dev.grapevine.interop.lab.RawBroadcast;
import dev.grapevine.ledger.compose.DefinedChaincode;
import dev.grapevine.node.Await;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.discovery.Peer;
import org.junit.jupiter.api.Test;

/** Executes the commands of docs/operate/channel-changes.md in their order, on a channel of three Go peers and a Grapevine peer. */
@FabricScenario
class ChannelChangesPageTest {
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private FabricNetwork network;
    private PageShell shell;
    private long sequence;

    @Test
    void doesWhatThePageSays() throws IOException {
        Iterator<String> blocks = PageShell.changes();
        try (FabricNetwork started = FabricNetwork.start("channel-changes")) {
            network = started;
            GrapevineNode grapevine = network.joinGrapevine();
            shell = new PageShell(network);
            defineChaincode();
            FabricNetwork.awaitMembers(PATIENCE, 3, network.org1());

            describeOrg3();
            assertThat(change(blocks.next()))
                    .contains("adds the organisation Org3", "still needs AND('Org1MSP.admin', 'Org2MSP.admin')");
            assertThat(config().application().mspIds()).containsKey("Org3");
            assertThat(change(blocks.next())).contains("the peers and clients of Org3MSP leave the channel");
            assertThat(config().application().mspIds()).doesNotContainKey("Org3");

            replaceCa(blocks.next(), blocks.next());

            shell.variables.putAll(Map.of("ANCHOR_HOST", "localhost", "ANCHOR_PORT", "17161"));
            change(blocks.next());
            assertThat(config().application().organisations().get("Org1").anchorPeers())
                    .containsExactly(new Endpoint("localhost", 17161));
            assertThat(grapevine.log().lines())
                    .anyMatch(
                            line -> line.matches(
                                    ".*Channel configuration changed: channel=lab block=\\d+ /Channel/Application/Org1: adds the anchor peer localhost:17161"));

            retireGoPeer(blocks.next(), grapevine);
            assertThat(blocks).isExhausted();
        }
    }

    private void defineChaincode() {
        Organisation org1 = network.peer0().organisation();
        Organisation org2 = network.peer0OfOrg2().organisation();
        Envelope definition = new DefinedChaincode(
                        new ChannelId(FabricNetwork.CHANNEL),
                        "basic",
                        org1.admin(),
                        List.of(
                                org1.identity(org1.peer("peer0").resolve("msp")),
                                org2.identity(org2.peer("peer0").resolve("msp"))))
                .definition();
        assertThat(RawBroadcast.submit(network.ordering().entrance(), network.orderers(), definition.toByteString())
                        .getStatus())
                .isEqualTo(Status.SUCCESS);
        FabricNetwork.awaitHeight(PATIENCE, 2, network.org1());
    }

    private void describeOrg3() throws IOException {
        Path keys = new ChangingOrganisation("Org3").material().writeInto(shell.folder.resolve("org3"));
        Files.writeString(keys.resolve("configtx.yaml"), """
                Organizations:
                  - Name: Org3
                    ID: Org3MSP
                    MSPDir: msp
                    Policies:
                      Readers: {Type: Signature, Rule: "OR('Org3MSP.member')"}
                      Writers: {Type: Signature, Rule: "OR('Org3MSP.member')"}
                      Admins: {Type: Signature, Rule: "OR('Org3MSP.admin')"}
                      Endorsement: {Type: Signature, Rule: "OR('Org3MSP.peer')"}
                """);
    }

    private void replaceCa(String adding, String removing) throws IOException {
        LabPeer peer = network.peer0OfOrg2();
        Organisation old = peer.organisation();
        Path keys = OrganisationMaterial.generate(
                        OrganisationSpec.peers("Org2", old.domain(), 1),
                        Validity.startingNow(Instant.now()),
                        new SecureRandom())
                .writeInto(shell.folder.resolve("org2"));
        Organisation renewed = new Organisation(keys, old.domain(), old.mspId());
        shell.variables.put(
                "OLD_CA", old.folder().resolve("ca/ca.org2.lab-cert.pem").toString());
        shell.variables.put("NEW_CA", keys.resolve("ca/ca.org2.lab-cert.pem").toString());
        change(adding);
        Await.until(PATIENCE, "Org2's peer has both CAs", () -> ChannelAdministration.sequence(peer) == sequence);
        shell.variables.put("ORG2_ADMIN", renewed.user("Admin").resolve("msp").toString());

        for (LabPeer asked : List.of(network.grapevine(), network.peer0())) {
            shell.variables.put("CORE_PEER_ADDRESS", asked.address());
            Command.Result early = shell.run(removing);
            assertThat(early.output())
                    .as(early.errors())
                    .contains(
                            "the peer peer0.org2.lab of Org2MSP becomes invalid",
                            "the chaincode basic",
                            "can still be changed",
                            "HARMFUL");
            assertThat(early.exit()).isOne();
        }

        peer.stop();
        for (Path member : List.of(Path.of("peers/peer0.org2.lab/msp"), Path.of("users/Admin@org2.lab/msp"))) {
            Files.move(
                    old.folder().resolve(member), old.folder().resolve(member).resolveSibling("old-msp"));
            Files.createSymbolicLink(old.folder().resolve(member), keys.resolve(member));
        }
        peer.start();
        Await.until(
                PATIENCE,
                "Org2's peer is known only by its new certificate",
                () -> network.peer0().members().getPeersByOrgMap().entrySet().stream()
                        .filter(entry -> entry.getKey().equals("Org2MSP"))
                        .flatMap(entry ->
                                entry.getValue().getPeersList().stream().map(Peer::getIdentity))
                        .toList()
                        .equals(List.of(peer.serializedIdentity())));
        change(removing);
        assertThat(config().application().organisations().get("Org2").msp().caLifetimes())
                .hasSize(1);
        Await.until(
                PATIENCE,
                "Org2's peer still follows the channel",
                () -> ChannelAdministration.sequence(peer) == sequence);
    }

    private void retireGoPeer(String revoking, GrapevineNode asked) throws IOException {
        Organisation org1 = network.peer0().organisation();
        byte[] crl = CertificateIssuer.of(org1)
                .revoking(org1.peer("peer0").resolve("msp"))
                .toByteArray();
        shell.variables.put(
                "CRL", Files.write(shell.folder.resolve("crl.pem"), crl).toString());
        shell.variables.put("CORE_PEER_ADDRESS", asked.address());

        assertThat(change(revoking))
                .contains("Stops working as intended\n  the peer peer0.org1.lab of Org1MSP becomes invalid");

        network.peer0().stop();
        Await.until(
                PATIENCE,
                "the retired peer is not listed",
                () -> !network.lists(asked, network.peer0().address()));
    }

    private ChannelConfig config() {
        return new ChannelAdministration(network).current();
    }

    /** Runs a block that submits an update, waits until Org1's peers have that, and returns the check's output. */
    private String change(String block) {
        Command.Result result = shell.run(block);
        assertThat(result.exit()).as(block + result.output() + result.errors()).isZero();
        sequence++;
        List<LabPeer> remaining =
                shell.variables.containsKey("CRL") ? List.of(network.peer1(), network.grapevine()) : network.org1();
        Await.until(
                PATIENCE,
                "configuration " + sequence,
                () -> remaining.stream().allMatch(peer -> ChannelAdministration.sequence(peer) == sequence));
        return result.output();
    }
}
