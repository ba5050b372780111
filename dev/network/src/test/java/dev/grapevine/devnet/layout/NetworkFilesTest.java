package dev.grapevine.devnet.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.Syncs;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.base.yaml.YamlText;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Specifies the files of a network, and what happens to them at a later start. */
class NetworkFilesTest {
    private static final ChannelId CHANNEL = new ChannelId("mychannel");
    private static final List<String> TWO = List.of("Org1", "Org2");

    @TempDir
    Path root;

    private Layout complete(List<String> organisations, Topology.User... users) throws IOException {
        Layout layout = Layout.of(
                Topology.of(organisations, Map.of(CHANNEL.name(), List.of()), List.of(users)),
                root,
                7050,
                Exposure.LOOPBACK,
                Optional.empty());
        try (DataDirectory data = DataDirectory.open(root)) {
            new Credentials(layout, data).complete();
        }
        return layout;
    }

    private Block genesis(Layout layout) throws IOException {
        return new GenesisBlocks(layout, root.resolve("channels"), StateDatabase.COUCHDB).of(CHANNEL);
    }

    @Test
    void clientsFindThePathsAndPortsOfTestNetwork() throws IOException {
        Layout layout = complete(TWO);
        new ClientFiles(layout, layout.organisation("Org2")).write();
        new ShellVariables(layout, layout.organisation("Org2")).write(Map.of());

        Path org2 = root.resolve("organizations/peerOrganizations/org2.example.com");
        assertThat(
                        List.of(
                                "users/User1@org2.example.com/msp/signcerts/User1@org2.example.com-cert.pem",
                                "users/Admin@org2.example.com/msp/keystore/priv_sk",
                                "peers/peer0.org2.example.com/tls/ca.crt",
                                "wallet/admin.id",
                                "../../ordererOrganizations/example.com/orderers/orderer.example.com/msp/tlscacerts/tlsca.example.com-cert.pem"))
                .allSatisfy(file -> assertThat(org2.resolve(file)).isNotEmptyFile());
        assertThat(root.resolve("org2.env"))
                .content()
                .contains("CORE_PEER_ADDRESS=localhost:9051", "CORE_PEER_LOCALMSPID=Org2MSP");
        assertThat(YamlText.parse(Files.readString(org2.resolve("connection-org2.yaml"))))
                .isEqualTo(YamlText.parse(Files.readString(org2.resolve("connection-org2.json"))))
                .asString()
                .contains(
                        "url=grpcs://localhost:9051",
                        "hostnameOverride=peer0.org2.example.com",
                        "url=https://localhost:8054");
    }

    @Test
    void onlyAUserWithChangedAttributesGetsANewCertificate() throws IOException {
        Organisation org1 = complete(TWO, new Topology.User("alice", "Org1", Map.of("role", "clerk")))
                .organisation("Org1");
        String user1 = Files.readString(org1.user("User1").certificate());

        complete(TWO, new Topology.User("alice", "Org1", Map.of("role", "auditor")));

        assertThat(org1.user("User1").certificate()).hasContent(user1);
        assertThat(PemText.read(org1.user("alice").certificate())
                        .certificates()
                        .get(0)
                        .getExtensionValue(CertificateAuthority.ATTRIBUTES))
                .asString(StandardCharsets.UTF_8)
                .contains("\"role\":\"auditor\"", "\"hf.EnrollmentID\":\"alice\"");
    }

    @Test
    void theCopyOfACertificateFollowsItUnlessTheUserHasReplacedIt() throws IOException {
        Organisation org1 =
                complete(TWO, new Topology.User("alice", "Org1", Map.of())).organisation("Org1");
        Path alice = org1.user("alice").certificate();
        Path admin = org1.user("Admin").certificate();
        Files.delete(admin.resolveSibling("cert.pem"));

        complete(TWO, new Topology.User("alice", "Org1", Map.of(), true));

        assertThat(admin.resolveSibling("cert.pem")).hasSameTextualContentAs(admin);
        assertThat(PemText.read(alice.resolveSibling("cert.pem"))
                        .certificates()
                        .get(0)
                        .getSubjectX500Principal())
                .hasToString("CN=alice, OU=client");

        Path own = Files.writeString(alice.resolveSibling("cert.pem"), "mine");
        complete(TWO, new Topology.User("alice", "Org1", Map.of()));
        assertThat(own).hasContent("mine");
    }

    @Test
    void aDirectoryThatARepositoryReservesGetsTheKeysAndKeepsItsPlaceholder() throws IOException {
        Path reserved = Files.createDirectories(root.resolve("organizations/peerOrganizations/org2.example.com"));
        Path placeholder = Files.writeString(reserved.resolve(".gitkeep"), "mine");

        complete(TWO);

        assertThat(reserved.resolve("msp")).isNotEmptyDirectory();
        assertThat(placeholder).hasContent("mine");
    }

    @Test
    void theKeysOfAnotherNetworkAreLeftAlone() throws IOException {
        Path foreign = Files.createDirectories(root.resolve("organizations/peerOrganizations/org2.example.com"));
        Path keys = Files.createDirectory(foreign.resolve("msp"));

        assertThatThrownBy(() -> complete(TWO)).hasMessageStartingWith(foreign + " holds the keys of another network");
        assertThat(foreign.toFile().list()).containsExactly("msp");
        assertThat(keys).isEmptyDirectory();
        assertThat(root.resolve("organizations/ordererOrganizations")).doesNotExist();
    }

    @Test
    void aChannelKeepsItsGenesisBlockAndRefusesOtherMembersOrKeys() throws IOException {
        assertThat(genesis(complete(TWO))).isEqualTo(genesis(complete(TWO)));

        assertThatThrownBy(() -> genesis(complete(List.of("Org1", "Org2", "Org3"))))
                .hasMessageContainingAll("--reset", "Org3 (port 11051, CA ");
        PrivateFiles.deleteTree(root.resolve("organizations"));
        assertThatThrownBy(() -> genesis(complete(TWO)))
                .hasMessageStartingWith("channel mychannel was created with other settings");
    }

    private Layout complete(MemberSpec member, Exposure exposure) throws IOException {
        Layout layout = Layout.of(
                new Topology(List.of(member), "ordering.test", Map.of(CHANNEL.name(), List.of()), List.of()),
                root,
                7050,
                exposure,
                Optional.empty());
        try (DataDirectory data = DataDirectory.open(root)) {
            new Credentials(layout, data).complete();
        }
        return layout;
    }

    @Test
    void aLaterStartCanAddPeersButCannotChangeAnMspId() throws IOException {
        Layout first = complete(new MemberSpec("Bank", "bank", "bank.test", 1), Exposure.LOOPBACK);
        Block genesis = genesis(first);
        String peer0 = Files.readString(first.peers().get(0).files().certificate());

        Layout grown = complete(new MemberSpec("Bank", "bank", "bank.test", 3), Exposure.LOOPBACK);

        assertThat(genesis(grown)).isEqualTo(genesis);
        assertThat(grown.peers()).extracting(peer -> peer.endpoint().port()).containsExactly(7051, 8051, 7061);
        assertThat(grown.peers().get(0).files().certificate()).hasContent(peer0);
        assertThat(root.resolve("organizations/peerOrganizations/bank.test/peers/peer2.bank.test/tls/server.key"))
                .isNotEmptyFile();
        assertThatThrownBy(() -> genesis(complete(new MemberSpec("Bank", "other", "bank.test", 1), Exposure.LOOPBACK)))
                .hasMessageContainingAll("--reset", "MSP ID bank)", "MSP ID other)");
    }

    @Test
    void containersGetTheirHostInTheCertificatesAndInAProfile() throws IOException {
        MemberSpec org1 = MemberSpec.named("Org1");
        Block genesis = genesis(complete(org1, Exposure.LOOPBACK));

        Layout open = complete(org1, new Exposure(Optional.of("host.docker.internal"), "localhost"));
        new ClientFiles(open, open.organisation("Org1")).write();

        assertThat(genesis(open)).isEqualTo(genesis);
        for (MemberFiles node :
                List.of(open.orderer().node(0), open.peers().get(0).files())) {
            assertThat(PemText.read(node.tls().resolve("server.crt"))
                            .certificates()
                            .get(0)
                            .toString())
                    .contains("host.docker.internal", "localhost");
        }
        assertThat(open.organisation("Org1").directory().resolve("connection-org1-container.yaml"))
                .content()
                .contains("grpcs://host.docker.internal:7051", "https://host.docker.internal:7054");
        assertThatThrownBy(() -> genesis(complete(org1, Exposure.toContainers("127.0.0.2"))))
                .hasMessageContainingAll("--reset", "announced as 127.0.0.2");
    }

    @Test
    void aCopyThatFailsGivesItsDiskSpaceBack() throws IOException {
        try (DataDirectory data = DataDirectory.open(root)) {
            Path ledger = Files.createDirectories(data.state().resolve("ledger"));
            Files.createSymbolicLink(ledger.resolve("unreadable"), root.resolve("missing"));

            assertThatThrownBy(data::saveState).isInstanceOf(IOException.class);
            assertThat(root.resolve("grapevine-data/scratch")).isEmptyDirectory();
        }
    }

    @Test
    void aDirectoryServesOneNetworkAtATime() throws IOException {
        try (DataDirectory first = DataDirectory.open(root)) {
            assertThatThrownBy(() -> DataDirectory.open(root)).hasMessageStartingWith("another network is running");
        }
    }

    @Test
    void theKeysOfAFirstStartAndOfLaterUsersAreSynced() throws Exception {
        assertThat(Syncs.during(root, () -> complete(TWO)))
                .contains("organizations", "organizations/peerOrganizations");
        assertThat(Syncs.unsynced(root, ".*")).isEmpty();

        complete(TWO, new Topology.User("alice", "Org1", Map.of()));
        assertThat(Syncs.unsynced(root, ".*")).isEmpty();
    }

    @Test
    void aStartCompletesAReplacementOfStatesThatACrashHasInterrupted() throws IOException {
        complete(TWO);
        Path data = root.resolve("grapevine-data");
        for (String directory : List.of("state~next", "saved/first", "saved/first~next")) {
            Files.writeString(Files.createDirectories(data.resolve(directory)).resolve("origin"), directory);
        }

        complete(TWO);

        assertThat(data.resolve("state/origin")).hasContent("state~next");
        assertThat(data.resolve("saved/first/origin")).hasContent("saved/first~next");
        assertThat(data.resolve("saved/first~next")).doesNotExist();
    }
}
