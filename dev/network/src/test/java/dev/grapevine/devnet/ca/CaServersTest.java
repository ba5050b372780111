package dev.grapevine.devnet.ca;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.devnet.layout.MemberSpec;
import dev.grapevine.devnet.layout.Topology;
import dev.grapevine.node.server.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Specifies what the development CA does beyond Fabric CA's protocol. */
class CaServersTest {
    private static final String ENROLL_ADMIN = "admin:adminpw POST enroll {CSR(CN=admin)}";
    private static final String REGISTER =
            "admin POST register {\"id\":\"alice\",\"secret\":\"pw\",\"max_enrollments\":1}";
    private static final String ENROLL = "alice:pw POST enroll {CSR(CN=alice)}";
    private static final String AFFILIATE = "admin POST affiliations {\"name\":\"sales\"}";

    @TempDir
    Path root;

    private static List<Integer> statuses(CaClient client, String... requests) throws Exception {
        List<Integer> statuses = new ArrayList<>();
        for (String request : requests) {
            statuses.add(client.send(request).status());
        }
        return statuses;
    }

    @Test
    void registrationsSurviveARestartAndCanBeRepeatedAfterAReset() throws Exception {
        int port = Ports.free();
        CaClient client;
        try (RunningCa ca = new RunningCa(root, port)) {
            client = ca.newClient();
            assertThat(statuses(client, ENROLL_ADMIN, REGISTER, ENROLL, AFFILIATE))
                    .containsOnly(201);
        }
        try (RunningCa ca = new RunningCa(root, port)) {
            assertThat(statuses(client, REGISTER, ENROLL, AFFILIATE)).containsExactly(409, 401, 409);

            ca.data.deleteState();

            assertThat(statuses(
                            client,
                            "alice POST reenroll {CSR(CN=alice)}",
                            "admin GET identities/alice",
                            "admin GET affiliations/sales"))
                    .containsExactly(201, 200, 200);
            assertThat(statuses(client, REGISTER, ENROLL, AFFILIATE, REGISTER)).containsExactly(201, 201, 201, 409);
        }
    }

    @Test
    void aRestoredStateFreesOnlyTheNamesThatWereRegisteredLater() throws Exception {
        try (RunningCa ca = new RunningCa(root, Ports.free())) {
            CaClient client = ca.newClient();
            statuses(client, ENROLL_ADMIN, AFFILIATE);
            Path saved = ca.data.saveState();
            statuses(client, REGISTER);

            ca.data.replaceState(saved);

            assertThat(statuses(client, REGISTER, AFFILIATE)).containsExactly(201, 409);
        }
    }

    @Test
    void aDeclaredUserHasTheCertificateOfAnEnrolment() throws Exception {
        String name = "alice@example.com";
        Map<String, String> attributes = Map.of("role", "clerk", "hf.Affiliation", "org1.department1");
        try (RunningCa ca = new RunningCa(root, Ports.free(), new Topology.User(name, "Org1", attributes, true))) {
            CaClient client = ca.newClient();
            statuses(client, name + ":" + name + "pw POST enroll {CSR(CN=" + name + ")}", ENROLL_ADMIN);

            MemberFiles files = ca.organisation.user(name);
            X509Certificate declared =
                    PemText.read(files.certificate()).certificates().get(0);
            X509Certificate enrolled =
                    new PemText(name, client.certificate(name)).certificates().get(0);
            assertThat(declared.getSubjectX500Principal().getEncoded())
                    .isEqualTo(enrolled.getSubjectX500Principal().getEncoded());
            assertThat(declared.getExtensionValue(CertificateAuthority.ATTRIBUTES))
                    .isEqualTo(enrolled.getExtensionValue(CertificateAuthority.ATTRIBUTES));
            assertThat(files.readIdentity(SignatureProvider.bouncyCastle()).isAccepted())
                    .isTrue();
            assertThat(statuses(client, "admin POST register {\"id\":\"" + name + "\"}"))
                    .containsExactly(201);
        }
    }

    @Test
    @Tag("full")
    void aDeclaredRegistrarHasAllRightsAndTheSecretOfTheCurrentStart() throws Exception {
        Topology declared = new Topology(
                List.of(MemberSpec.named("Org1")),
                Topology.DOMAIN,
                Map.of(),
                List.of(),
                List.of(
                        new Topology.Bootstrap("boss", "Org1", "se:cret"),
                        new Topology.Bootstrap("admin", "Org1", "other")));
        String boss = "boss:se:cret POST enroll {CSR(CN=boss)}";
        String other = ENROLL_ADMIN.replace("adminpw", "other");
        try (RunningCa ca = new RunningCa(root, Ports.free())) {
            assertThat(statuses(ca.newClient(), ENROLL_ADMIN, boss, other)).containsExactly(201, 401, 401);
            assertThat(String.join("\n", ca.output))
                    .contains("--registrar boss@Org1:SECRET", "--registrar admin@Org1:SECRET");
        }
        try (RunningCa ca = new RunningCa(root, Ports.free(), declared)) {
            assertThat(statuses(
                            ca.newClient(),
                            ENROLL_ADMIN,
                            other,
                            boss,
                            REGISTER.replace("admin", "boss"),
                            AFFILIATE.replace("admin", "boss")))
                    .containsExactly(401, 201, 201, 201, 201);
        }
        try (RunningCa ca = new RunningCa(root, Ports.free())) {
            assertThat(statuses(ca.newClient(), ENROLL_ADMIN, other)).containsExactly(201, 401);
        }
    }

    @Test
    @Tag("full")
    void anApplicationsOwnUser1ReplacesTheUsualOneAndOutlivesAReset() throws Exception {
        try (RunningCa ca = new RunningCa(root, Ports.free())) {
            assertThat(statuses(ca.newClient(), ENROLL_ADMIN, REGISTER.replace("alice", "user1")))
                    .containsOnly(201);
            ca.data.deleteState();
        }
        try (RunningCa ca = new RunningCa(root, Ports.free())) {
            assertThat(statuses(ca.newClient(), ENROLL.replace("alice", "user1")))
                    .containsOnly(201);
        }
    }

    @Test
    void aRefusalPrintsItsCause() throws Exception {
        try (RunningCa ca = new RunningCa(root, Ports.free())) {
            assertThat(statuses(ca.newClient(), "?admin GET identities", "- POST revoke {}", "- GET other"))
                    .containsExactly(401, 501, 404);

            assertThat(ca.output)
                    .containsExactly(
                            "ca-org1 FAILED GET /api/v1/identities: another CA has issued the caller's certificate; delete the wallet of an earlier network",
                            "ca-org1 FAILED POST /api/v1/revoke: Grapevine's development CA does not support revoke",
                            "ca-org1 FAILED GET /api/v1/other: There is no route 'other'");
        }
    }

    @Test
    void aBusyPortIsAWarning() throws IOException {
        try (ServerSocket other = new ServerSocket(Ports.free(), 1, InetAddress.getLoopbackAddress());
                RunningCa ca = new RunningCa(root, other.getLocalPort())) {
            assertThat(ca.servers.isListening(ca.organisation)).isFalse();
            assertThat(ca.output)
                    .singleElement()
                    .asString()
                    .contains("warning: the CA of Org1", "already listening", "--port");
            assertThat(root.resolve("organizations/fabric-ca")).doesNotExist();
        }
    }

    @Test
    void theFilesOfARealCaStay() throws IOException {
        Path home = Files.createDirectories(root.resolve("organizations/fabric-ca/org1"));
        Path own = Files.writeString(home.resolve("ca-cert.pem"), "mine");
        Path link = Files.createSymbolicLink(home.resolve("tls-cert.pem"), root.resolve("elsewhere"));

        try (RunningCa ca = new RunningCa(root, Ports.free())) {
            assertThat(own).hasContent("mine");
            assertThat(root.resolve("elsewhere")).doesNotExist();
            assertThat(home.toFile().list()).hasSize(2);
            assertThat(String.join("\n", ca.output)).contains("warning: " + own, "warning: " + link);
        }
    }

    @Test
    void theNetworksOwnFilesFollowNewKeys() throws IOException {
        new RunningCa(root, Ports.free()).close();
        PrivateFiles.deleteTree(root.resolve("organizations/peerOrganizations"));

        try (RunningCa ca = new RunningCa(root, Ports.free())) {
            assertThat(PemText.read(root.resolve("organizations/fabric-ca/org1/ca-cert.pem"))
                            .certificates())
                    .isEqualTo(PemText.read(ca.organisation.ca()).certificates());
        }
    }
}
