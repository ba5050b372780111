package dev.grapevine.cli.material;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Syncs;
import dev.grapevine.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GenerateCommandTest {
    private static final String CONFIG = """
        PeerOrgs:
          - Name: Org1
            Domain: org1.example.com
            EnableNodeOUs: true
            Template:
              Count: 1
            Users:
              Count: 1
        """;

    @TempDir
    private Path dir;

    @Test
    void whatItMakesIsRecognisedByItsOwnMsp() throws IOException {
        Path config = Files.writeString(dir.resolve("crypto-config.yaml"), CONFIG);

        CommandRun run = CommandRun.of(
                "crypto", "generate", "--config", config.toString(), "--output", dir.toString(), "--json");

        assertThat(run.exitCode()).as(run.err()).isZero();
        Path organisation = Path.of(run.json().at("/organisations/0").asText());
        demandPeer("peer0.org1.example.com", organisation);
    }

    @Test
    void anOrganisationIsExtendedByItsOwnAuthorities() throws IOException {
        Path config = Files.writeString(dir.resolve("crypto-config.yaml"), CONFIG);
        generate(config);
        Path organisation = dir.resolve("peerOrganizations/org1.example.com");
        String before = Files.readString(organisation.resolve("peers/peer0.org1.example.com/tls/server.crt"));
        Files.writeString(config, CONFIG.replace("Count: 1", "Count: 2"));

        CommandRun run = CommandRun.of("crypto", "extend", "--config", config.toString(), "--input", dir.toString());

        assertThat(run.out().lines()).containsExactly("peer1.org1.example.com", "User2@org1.example.com");
        demandPeer("peer1.org1.example.com", organisation);
        assertThat(organisation.resolve("peers/peer0.org1.example.com/tls/server.crt"))
                .hasContent(before);
    }

    @Test
    void aRepeatedExtensionAddsTheMemberThatAFailedOneBegan() throws IOException {
        Path config = Files.writeString(dir.resolve("crypto-config.yaml"), CONFIG);
        generate(config);
        Path organisation = dir.resolve("peerOrganizations/org1.example.com");
        Files.writeString(config, CONFIG.replace("Count: 1", "Count: 2"));
        Path aside = Files.move(organisation.resolve("msp"), dir.resolve("aside"));
        assertThat(extend(config).exitCode()).isEqualTo(1);
        Files.move(aside, organisation.resolve("msp"));

        CommandRun run = extend(config);

        assertThat(run.out().lines()).containsExactly("peer1.org1.example.com", "User2@org1.example.com");
        demandPeer("peer1.org1.example.com", organisation);
        assertThat(organisation.resolve("peers").toFile().list())
                .containsExactlyInAnyOrder("peer0.org1.example.com", "peer1.org1.example.com");
    }

    @Test
    void aNewOrganisationIsOnTheDiskBeforeItHasItsName() throws Exception {
        Path config = Files.writeString(dir.resolve("crypto-config.yaml"), CONFIG);
        generate(config);
        Files.writeString(config, CONFIG + "  - {Name: Org2, Domain: org2.example.com}\n");
        Path organisations = dir.resolve("peerOrganizations");
        Path draft = organisations.resolve(".org2.example.com.new");
        Files.createDirectories(draft.resolve("leftover"));

        assertThat(Syncs.during(organisations, () -> extend(config))).contains(".org2.example.com.new/ca/priv_sk");

        assertThat(organisations.resolve("org2.example.com/ca/priv_sk")).exists();
        assertThat(organisations.resolve("org2.example.com/leftover")).doesNotExist();
        assertThat(draft).doesNotExist();
    }

    @Test
    void aMemberWhoseKeysWereMovedAwayIsLeftAlone() throws IOException {
        Path config = Files.writeString(dir.resolve("crypto-config.yaml"), CONFIG);
        generate(config);
        Path peer = dir.resolve("peerOrganizations/org1.example.com/peers/peer0.org1.example.com");
        Files.move(peer.resolve("msp"), dir.resolve("msp"));
        Files.move(peer.resolve("tls"), dir.resolve("tls"));

        assertThat(extend(config).out().lines()).containsExactly("nothing is missing");

        assertThat(peer).isEmptyDirectory();
    }

    private CommandRun extend(Path config) {
        return CommandRun.of("crypto", "extend", "--config", config.toString(), "--input", dir.toString());
    }

    @Test
    void nothingIsExtendedInAFolderThatHasNoneOfTheOrganisations() throws IOException {
        Path config = Files.writeString(dir.resolve("crypto-config.yaml"), CONFIG);
        Path wrong = dir.resolve("crypto-config");

        CommandRun run = CommandRun.of("crypto", "extend", "--config", config.toString(), "--input", wrong.toString());

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("is in " + wrong, "--input", "crypto generate");
        assertThat(wrong).doesNotExist();
    }

    private void demandPeer(String name, Path organisation) throws IOException {
        Path peer = identity(organisation.resolve("peers").resolve(name).resolve("msp/signcerts"));
        CommandRun verified = CommandRun.of(
                "verify",
                "identity",
                "--msp",
                organisation.resolve("msp").toString(),
                "--msp-id",
                "Org1MSP",
                peer.toString());
        assertThat(verified.json().get("ok").asBoolean()).as(verified.out()).isTrue();
        assertThat(verified.json().get("roles").toString()).isEqualTo("[\"MEMBER\",\"PEER\"]");
    }

    private Path identity(Path signCerts) throws IOException {
        try (var certificates = Files.list(signCerts)) {
            byte[] pem = Files.readAllBytes(certificates.findFirst().orElseThrow());
            SerializedIdentity identity = SerializedIdentity.newBuilder()
                    .setMspid("Org1MSP")
                    .setIdBytes(ByteString.copyFrom(pem))
                    .build();
            return Files.write(dir.resolve("identity.bin"), identity.toByteArray());
        }
    }

    @Test
    void aConfigurationWithoutOrganisationsIsRefusedWithTheReason() throws IOException {
        Path config = Files.writeString(dir.resolve("crypto-config.yaml"), "PeerOrgs: []");

        CommandRun run = CommandRun.of("crypto", "generate", "--config", config.toString(), "--output", dir.toString());

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("names no organisation");
    }

    @Test
    void anAuthorityIsReplacedOnlyWhenThatIsAskedFor() throws IOException {
        Path config = Files.writeString(dir.resolve("crypto-config.yaml"), CONFIG);
        Path key = dir.resolve("peerOrganizations/org1.example.com/ca/priv_sk");
        generate(config);
        String first = Files.readString(key);

        CommandRun again = generate(config);

        assertThat(again.exitCode()).isEqualTo(1);
        assertThat(again.err()).contains("there is an organisation in", "--replace");
        assertThat(key).hasContent(first);
        assertThat(generate(config, "--replace").exitCode()).isZero();
        assertThat(Files.readString(key)).isNotEqualTo(first);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Domain: ../../outside",
                "Domain: /tmp/outside",
                "Domain: a/b",
                "Domain: .hidden",
                "Domain: 'a b'",
                "Domain: büro.example",
                "Domain: a, CA: {CommonName: ../ca}",
                "Domain: a, Specs: [{Hostname: ../../peer0}]",
                "Domain: a, Specs: [{Hostname: peer0, CommonName: /etc/peer0}]",
                "Domain: a, Specs: [{Hostname: peer0, SANS: ['büro']}]",
                "Domain: a, Template: {Count: 10001}",
                "Domain: a, Users: {Count: 2000000000}",
            })
    void whatWouldLeadElsewhereOrHasNoEndIsRefusedBeforeAnythingIsWritten(String organisation) throws IOException {
        Path config =
                Files.writeString(dir.resolve("crypto-config.yaml"), "PeerOrgs: [{Name: Org1, " + organisation + "}]");

        CommandRun run = generate(config);

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("cannot be used").doesNotContain("Exception");
        assertThat(dir.resolve("peerOrganizations")).doesNotExist();
    }

    private CommandRun generate(Path config, String... options) {
        return CommandRun.of(Stream.concat(
                        Stream.of("crypto", "generate", "--config", config.toString(), "--output", dir.toString()),
                        Stream.of(options))
                .toArray(String[]::new));
    }
}
