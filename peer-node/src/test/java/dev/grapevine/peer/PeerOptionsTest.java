package dev.grapevine.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.peer.config.CoreYaml;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerOptionsTest {
    private static final String ENDPOINT = "127.0.0.1:7051";

    @TempDir
    Path folder;

    private TestOrganisation org;
    private Path files;

    @BeforeEach
    void makeFiles() throws Exception {
        org = TestOrganisation.peers("Org1", 2, folder);
        files = files(0);
    }

    private Path files(int peer) {
        MemberMaterial member = org.material().nodes().get(peer);
        return org.folder(member);
    }

    private PeerOptions embedded() {
        return PeerOptions.embedded(files.resolve("msp"), org.mspId(), ENDPOINT, folder.resolve("storage"));
    }

    @Test
    void readsAnMspDirectoryAndATlsFolder() {
        PeerOptions options = embedded().withTls(files.resolve("tls"));

        assertThat(options.nodeOptions().identity().mspId()).isEqualTo(org.mspId());
        assertThat(options.nodeOptions().listenAddress()).isEqualTo(ENDPOINT);
        assertThat(options.get(MembershipKeys.ENDPOINT)).isEqualTo(ENDPOINT);
        assertThat(options.get(ElectionKeys.USE_LEADER_ELECTION)).isTrue();
        assertThat(options.get(StateTransferKeys.ENABLED)).isTrue();
        assertThat(options.nodeOptions().tls())
                .hasValueSatisfying(tls -> assertThat(tls.clientAuthRequired()).isTrue());
    }

    @Test
    void aPeerIsCreatedOnlyOnceTlsIsChosen() throws Exception {
        PeerOptions undecided = embedded().with("peer.tls.clientAuthRequired", true);
        Path file = Files.writeString(
                files.resolve("core.yaml"), """
            peer: {address: 127.0.0.1:7051, localMspId: %s, fileSystemPath: storage, tls: {enabled: ''}}
            """.formatted(org.mspId().name()));

        try (NodeResources resources = NodeResources.create(1, 1)) {
            assertThatThrownBy(() ->
                            GossipPeer.create(undecided, resources, Meters.NONE).close())
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("withTls", "withoutTls");
            for (PeerOptions chosen : List.of(
                    undecided.withoutTls(),
                    undecided.withTls(files.resolve("tls")),
                    PeerOptions.of(CoreYaml.readAsFabric(file, Map.of())))) {
                GossipPeer.create(chosen, resources, Meters.NONE).close();
            }
        }
        assertThat(undecided
                        .withoutTls()
                        .withTls(files.resolve("tls"))
                        .nodeOptions()
                        .tls())
                .isPresent();
        assertThat(undecided
                        .withTls(files.resolve("tls"))
                        .withoutTls()
                        .nodeOptions()
                        .tls())
                .isEmpty();
    }

    @Test
    void refusesToRunAsAnAdministrator() throws Exception {
        Path file = Files.writeString(
                folder.resolve("core.yaml"), """
                    peer: {address: 127.0.0.1:7051, localMspId: %s, fileSystemPath: storage, tls: {enabled: false}}
                    """.formatted(org.mspId().name()));
        String msp = org.folder()
                .resolve("users/" + org.material().admin().name() + "/msp")
                .toString();
        PeerConfiguration configuration = CoreYaml.read(file, Map.of("CORE_PEER_MSPCONFIGPATH", msp));

        assertThatThrownBy(() -> PeerOptions.of(configuration))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(msp)
                .hasMessageContaining("unset CORE_PEER_MSPCONFIGPATH");
    }

    @Test
    void refusesAnEndpointWithoutARealPort() {
        assertThatThrownBy(() -> PeerOptions.embedded(
                        files.resolve("msp"), org.mspId(), "127.0.0.1:0", folder.resolve("storage")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("127.0.0.1:0 has port 0");
    }

    @Test
    void namesTheMspDirectoryThatIsMissing() {
        Path missing = folder.resolve("missing");

        assertThatThrownBy(() -> PeerOptions.embedded(missing, org.mspId(), ENDPOINT, folder))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("the MSP directory " + missing + " cannot be used");
    }

    @Test
    void saysThatAnMspDirectoryHasNoKey() throws Exception {
        Files.delete(files.resolve("msp").resolve("keystore").resolve("priv_sk"));

        assertThatThrownBy(this::embedded)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(files.resolve("msp").toString())
                .hasMessageContaining("keystore");
    }

    @Test
    void refusesAnEndpointThatIsNone() {
        assertThatThrownBy(() -> PeerOptions.embedded(files.resolve("msp"), new MspId("Org1MSP"), "nonsense", folder))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("peer.address is 'nonsense'")
                .hasMessageContaining("nonsense");
    }

    @Test
    void namesTheTlsFileThatIsMissing() throws Exception {
        Path certificate = files.resolve("tls").resolve("server.crt");
        Files.delete(certificate);

        assertThatThrownBy(() -> embedded().withTls(files.resolve("tls")))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("cannot read " + certificate);
    }

    @Test
    void namesTheTlsFilesThatAreNoPem() throws Exception {
        Path key = files.resolve("tls").resolve("server.key");
        Files.writeString(key, "no key");

        assertThatThrownBy(() -> embedded().withTls(files.resolve("tls")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(key.toString());
    }

    @Test
    void refusesTheTlsKeyOfAnotherCertificate() throws Exception {
        Path key = files.resolve("tls").resolve("server.key");
        Files.copy(files(1).resolve("tls").resolve("server.key"), key, StandardCopyOption.REPLACE_EXISTING);

        assertThatThrownBy(() -> embedded().withTls(files.resolve("tls")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(key.toString());
    }

    @Test
    void refusesATlsAuthorityThatIsNone() throws Exception {
        Path authority = files.resolve("tls").resolve("ca.crt");
        Files.writeString(authority, "no certificate");

        assertThatThrownBy(() -> embedded().withTls(files.resolve("tls")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(authority.toString());
    }
}
