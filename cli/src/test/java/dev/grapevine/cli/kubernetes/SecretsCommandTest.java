package dev.grapevine.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.Revocation;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.pem.Pem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretsCommandTest {
    @TempDir
    private Path directory;

    private NetworkDescription network;
    private Path peer;

    @BeforeEach
    void generate() throws IOException {
        network = NetworkDescription.local(directory, 2, 2);
        network.generate();
        peer = network.peer(1, 0).directory();
        issueTls(0, "org1-0.prod.svc", "org1.prod.svc");
        issueTls(1, "org1-1.prod.svc", "org1.prod.svc");
    }

    private void issueTls(int number, String... hosts) throws IOException {
        IssuedCertificate issued =
                network.organisation(1).readAuthorities().tlsAuthority().issueTls("peer", List.of(hosts));
        Path tls = network.peer(1, number).tls();
        Files.write(tls.resolve("server.crt"), issued.pem().toByteArray());
        Files.write(tls.resolve("server.key"), issued.keyPem().toByteArray());
    }

    private String writeCrl(ByteString crl) throws IOException {
        Files.write(Files.createDirectories(peer.resolve("msp/crls")).resolve("crl.pem"), crl.toByteArray());
        return crl.toStringUtf8();
    }

    /** Returns the option for a cluster to which the present files have been applied. */
    private String applied(Object... more) throws IOException {
        return "--current="
                + Files.writeString(directory.resolve("current.json"), run(more).out());
    }

    private static String file(CommandRun run, String secret, String key) {
        for (JsonNode item : run.json().path("items")) {
            if (item.at("/metadata/name").asText().equals(secret)) {
                return new String(
                        Base64.getDecoder().decode(item.path("data").path(key).asText()), StandardCharsets.UTF_8);
            }
        }
        throw new AssertionError("there is no Secret " + secret + ": " + run.err());
    }

    private CommandRun run(Object... more) {
        return CommandRun.of(Stream.concat(
                        Stream.of("kubernetes", "secrets", "--helm-release=org1", peer.toString()),
                        Stream.of(more).map(String::valueOf))
                .toArray(String[]::new));
    }

    private String refusal(Object... more) {
        CommandRun run = run(more);
        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).isEmpty();
        return run.err();
    }

    @Test
    void namesTheSecretsByOrdinal() {
        assertThat(run(network.peer(1, 1).directory()).json().findValuesAsText("name"))
                .containsExactly("org1-msp", "org1-0-enrollment", "org1-0-tls", "org1-1-enrollment", "org1-1-tls");
    }

    @Test
    void readsFabricCasLayoutAndLeavesOutOldKeys() throws IOException {
        JsonNode ofCryptogen = run().json();
        for (var file : Map.of("server.crt", "signcerts", "server.key", "keystore", "ca.crt", "tlscacerts")
                .entrySet()) {
            Files.move(
                    peer.resolve("tls/" + file.getKey()),
                    Files.createDirectory(peer.resolve("tls/" + file.getValue()))
                            .resolve("file"));
        }
        Files.copy(network.peer(1, 1).key(), peer.resolve("tls/keystore/0_sk"));
        Files.copy(network.peer(1, 1).key(), peer.resolve("msp/keystore/0_sk"));

        assertThat(run().json()).isNotEmpty().isEqualTo(ofCryptogen);
    }

    @Test
    void refusesAServerCertificateThatSigncertsSupersedes() throws IOException {
        Path tls = peer.resolve("tls");
        String older = Files.readString(tls.resolve("server.crt"));
        IssuedCertificate renewed = tlsIssuedIn(Duration.ofMinutes(2));
        String current = renewed.pem().toStringUtf8();
        Files.writeString(tls.resolve("server.crt"), current);
        Files.write(tls.resolve("server.key"), renewed.keyPem().toByteArray());
        Path enrolled = Files.createDirectory(tls.resolve("signcerts")).resolve("cert.pem");

        Files.writeString(enrolled, current);
        assertThat(file(run(), "org1-0-tls", "tls.crt")).isEqualTo(current);
        Files.writeString(enrolled, older);
        assertThat(file(run(), "org1-0-tls", "tls.crt")).isEqualTo(current);
        Files.write(enrolled, tlsIssuedIn(Duration.ofMinutes(4)).pem().toByteArray());
        assertThat(refusal()).contains("server.crt seems to be outdated", "again, or delete them");
    }

    private IssuedCertificate tlsIssuedIn(Duration fromNow) throws IOException {
        IssuedCertificate ca =
                network.organisation(1).readAuthorities().tlsAuthority().own();
        return CertificateAuthority.find(
                        ca.pem().concat(ca.keyPem()),
                        Validity.startingNow(Instant.now().plus(fromNow)),
                        new SecureRandom())
                .orElseThrow()
                .issueTls("peer", List.of("org1-0.prod.svc", "org1.prod.svc"));
    }

    @Test
    void makesOnlyTheMspWhenTheKeysAreElsewhere() throws IOException {
        PrivateFiles.deleteTree(peer.resolve("msp/keystore"));
        PrivateFiles.deleteTree(peer.resolve("msp/signcerts"));

        assertThat(CommandRun.of("kubernetes", "secrets", "--helm-release=org1", "--organisation-dir=" + peer)
                        .json()
                        .findValuesAsText("name"))
                .containsExactly("org1-msp");
        assertThat(refusal()).contains("cannot be used");
    }

    @Test
    void refusesATwinAForeignPeerAndAnAdministrator() {
        assertThat(refusal(peer)).contains("has the same identity");
        assertThat(refusal(network.peer(2, 0).directory())).contains("is not of the same organisation");
        assertThat(refusal(network.user(1, "Admin").directory())).contains("is not a peer's identity");
    }

    @Test
    void refusesFilesThatWouldNotWorkInThePod() throws IOException {
        Files.write(
                peer.resolve("tls/server.key"),
                Files.readAllBytes(network.peer(1, 1).key()));
        assertThat(refusal()).contains("server.key does not have the key of its certificate");

        Path config = peer.resolve("msp/config.yaml");
        Files.writeString(config, Files.readString(config).replace("cacerts/", "elsewhere/"));
        assertThat(refusal()).contains("names elsewhere/");
    }

    @Test
    void eachCertificateMustNameItsPodAndTheService() throws IOException {
        assertThat(refusal("--namespace=test")).contains("does not name org1-0.test.svc and org1.test.svc");
        peer = network.peer(1, 1).directory();
        assertThat(refusal()).contains("does not name org1-0.prod.svc,");
        assertThat(run("--first-pod=1").json().findValuesAsText("name")).contains("org1-1-tls");
        issueTls(1, "org1-1.prod.svc");
        assertThat(refusal("--first-pod=1")).contains("does not name org1.prod.svc,");
        assertThat(run("--force").exitCode()).isZero();
        issueTls(1, "other.test.svc", "*.prod.svc");
        assertThat(run().out()).contains("grapevine/release").doesNotContain("app.kubernetes.io/instance");
    }

    @Test
    void keepsTheCurrentRevocations() throws IOException {
        CertificateAuthority ca = network.organisation(1).readAuthorities().authority();
        IssuedCertificate one = ca.issueIdentity("one", List.of());
        IssuedCertificate two = ca.issueIdentity("two", List.of());
        String first = writeCrl(Revocation.list(ca, List.of(one)));
        assertThat(run().json().findValuesAsText("name")).doesNotContain("org1-crls");
        assertThat(file(run("--organisation-dir=" + peer), "org1-crls", "crls.pem"))
                .isEqualTo(first);
        String current = applied();

        PrivateFiles.deleteTree(peer.resolve("msp/crls"));
        assertThat(file(run(current, "--force"), "org1-msp", "crls.pem")).isEqualTo(first);
        assertThat(file(run(current, "--drop-revocations"), "org1-crls", "crls.pem"))
                .isEmpty();
        String second = writeCrl(Revocation.list(ca, List.of(two)));
        assertThat(file(run(current), "org1-crls", "crls.pem")).isEqualTo(second + first);
        ByteString both = Revocation.list(ca, List.of(one, two));
        writeCrl(both);
        assertThat(file(run(current), "org1-crls", "crls.pem")).isEqualTo(both.toStringUtf8());

        byte[] badlySigned = Pem.first(both).orElseThrow().content().toByteArray();
        badlySigned[badlySigned.length - 1]++;
        writeCrl(Pem.encode("X509 CRL", ByteString.copyFrom(badlySigned)));
        assertThat(refusal(current)).contains("revokes nobody");
        assertThat(file(run(current, "--force"), "org1-crls", "crls.pem")).endsWith(first);
    }

    @Test
    void repeatingAnEarlierCommandLosesNoRevocation() throws IOException {
        CertificateAuthority ca = network.organisation(1).readAuthorities().authority();
        ByteString early = Revocation.list(ca, List.of(ca.issueIdentity("one", List.of())));
        String first = writeCrl(early);
        assertThat(run().err()).contains("replace those of the last run");
        assertThat(file(run(), "org1-crls-copy", "crls.pem")).isEqualTo(first);
        String current = applied();

        PrivateFiles.deleteTree(peer.resolve("msp/crls"));
        assertThat(run().json().findValuesAsText("name")).doesNotContain("org1-crls", "org1-crls-copy");
        assertThat(file(run(current, "--drop-revocations"), "org1-crls-copy", "crls.pem"))
                .isEmpty();

        String second = writeCrl(Revocation.list(ca, List.of(ca.issueIdentity("two", List.of()))));
        assertThat(file(run(current), "org1-crls", "crls.pem")).isEqualTo(second + first);
        assertThat(file(run(current), "org1-crls-copy", "crls.pem")).isEqualTo(second + first);
        writeCrl(early);
        assertThat(run().json().findValuesAsText("name")).doesNotContain("org1-crls");
        assertThat(run("--organisation-dir=" + peer).json().findValuesAsText("name"))
                .doesNotContain("org1-crls-copy");
    }

    /** Changes the MSP alone, as the manual does for a revocation. */
    private static CommandRun withMspOf(Path owner, String... more) {
        return CommandRun.of(Stream.concat(
                        Stream.of("kubernetes", "secrets", "--helm-release=org1", "--organisation-dir=" + owner),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    @Test
    void refusesAnMspUnderWhichACurrentPeerCannotStart() throws IOException {
        CertificateAuthority ca = network.organisation(1).readAuthorities().authority();
        IssuedCertificate second = ca.issueIdentity("second", List.of("peer"));
        Path msp = network.peer(1, 1).msp();
        PrivateFiles.deleteTree(msp.resolve("signcerts"));
        Files.write(
                Files.createDirectory(msp.resolve("signcerts")).resolve("cert.pem"),
                second.pem().toByteArray());
        Files.write(msp.resolve("keystore/second_sk"), second.keyPem().toByteArray());
        String current = applied(network.peer(1, 1).directory());

        writeCrl(Revocation.unattributed(ca));
        assertThat(withMspOf(peer, current).err()).contains("has no authority key identifier");
        assertThat(withMspOf(peer, current, "--force").err()).contains("pod 0 could not start");

        writeCrl(Revocation.list(ca, List.of(second)));
        assertThat(refusal(current, "--force")).contains("pod 1 could not start", "revoked", "org1-1-enrollment");
        assertThat(run(current, "--first-pod=1", "--force").exitCode())
                .as("with another identity for that pod")
                .isZero();
    }

    @Test
    void refusesAnotherOrganisationUnlessForced() throws IOException {
        String current = applied();
        peer = network.peer(2, 0).directory();

        assertThat(withMspOf(peer, current).err()).contains("is of another organisation");
        assertThat(refusal(current, "--organisation-dir=" + peer)).contains("is of another organisation");
        assertThat(withMspOf(peer, current, "--force").err()).contains("pod 0 could not start");
        assertThat(run(current, "--organisation-dir=" + peer, "--force").exitCode())
                .isZero();
    }

    @Test
    void emptiesASecretWhoseCrlsRevokeNobody() throws IOException {
        CertificateAuthority ca = network.organisation(1).readAuthorities().authority();
        writeCrl(Revocation.list(ca, List.of()));
        String current = applied("--organisation-dir=" + peer);
        PrivateFiles.deleteTree(peer.resolve("msp/crls"));

        assertThat(file(run(current), "org1-crls", "crls.pem")).isEmpty();
    }

    @Test
    void keepsTheRolesUnlessForced() throws IOException {
        Files.write(
                Files.createDirectories(peer.resolve("msp/admincerts")).resolve("admin.pem"),
                network.organisation(1)
                        .readAuthorities()
                        .authority()
                        .issueIdentity("admin", List.of("admin"))
                        .pem()
                        .toByteArray());
        String current = applied();
        Files.delete(peer.resolve("msp/config.yaml"));

        assertThat(refusal(current)).contains("has other config.yaml");
        assertThat(withMspOf(peer, current).err()).contains("lacks config.yaml");
        assertThat(withMspOf(peer, current, "--force").exitCode()).isZero();
    }

    @Test
    void refusesToLoseANameOrToBringBackAnOutdatedMsp() throws IOException {
        issueTls(0, "*.prod.svc", "peer0.example.com");
        String current = applied("--namespace=prod");
        assertThat(refusal(current, "--namespace=test")).contains("the Secrets of the namespace prod");
        issueTls(0, "*.prod.svc");
        assertThat(refusal(current)).contains("does not name peer0.example.com");

        Files.copy(network.peer(2, 0).tls().resolve("ca.crt"), peer.resolve("msp/tlscacerts/retired.pem"));
        assertThat(refusal(current, "--force")).contains("has other tlscacerts");
        assertThat(run(current, "--force", "--organisation-dir=" + peer).exitCode())
                .isZero();
        assertThat(refusal("--current=" + Files.createFile(directory.resolve("empty"))))
                .contains("has no list of Secrets");
    }

    @Test
    void adaptsEverySpellingOfACertificatePath() throws IOException {
        Files.writeString(peer.resolve("msp/config.yaml"), """
            OrganizationalUnitIdentifiers:
              - &peer {"Certificate": %1$s, OrganizationalUnitIdentifier: peer}
            NodeOUs:
              Enable: true
              PeerOUIdentifier: *peer
              ClientOUIdentifier: {Certificate : %1$s, OrganizationalUnitIdentifier: "client #1"}
              AdminOUIdentifier:
                Certificate:
                  ./%1$s
                OrganizationalUnitIdentifier: admin
              OrdererOUIdentifier:
            """.formatted("cacerts/ca.org1.local-cert.pem"));

        String adapted = file(run(), "org1-msp", "config.yaml");

        assertThat(adapted).contains("Enable: true", "client #1");
        assertThat(adapted.lines().filter(line -> line.contains("Certificate")))
                .hasSize(4)
                .allMatch(line -> line.endsWith(": cacerts/0.pem"));
    }

    @Test
    void theSecretsOfAnotherNamespaceDoNotPassForAReleaseWithoutRevocations() throws IOException {
        Path others = Files.writeString(directory.resolve("others.json"), "{\"items\": []}");

        assertThat(refusal("--current=" + others, "--namespace=prod")).contains("lacks the Secret org1-msp");
    }

    @Test
    void refusesACrlThatThePeersWouldNotGet() throws IOException {
        CertificateAuthority ca = network.organisation(1).readAuthorities().authority();
        ByteString crl = Revocation.list(ca, List.of(ca.issueIdentity("one", List.of())));

        writeCrl(Pem.first(crl).orElseThrow().content());
        assertThat(refusal()).contains("crl.pem is in DER");
        writeCrl(ByteString.copyFrom(crl.toStringUtf8(), StandardCharsets.UTF_16));
        assertThat(refusal()).contains("byte order mark");
        writeCrl(crl.substring(0, crl.size() / 2));
        assertThat(refusal()).contains("damaged PEM block");

        writeCrl(crl);
        Files.createFile(peer.resolve("msp/crls/.gitkeep"));
        Files.writeString(peer.resolve("msp/crls/README"), "The CRLs go here.");
        assertThat(run("--drop-revocations").exitCode()).isZero();
    }
}
