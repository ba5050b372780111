package dev.grapevine.devnet.ca;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.common.io.Resources;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.devnet.layout.ClientFiles;
import dev.grapevine.node.server.Ports;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the files and registrations with those of Fabric's {@code test-network -ca}. */
class TestNetworkParityTest {
    @TempDir
    Path root;

    @Test
    void eachFileIsThereOrIsAKnownDifference() throws Exception {
        int port = Ports.free();
        try (RunningCa ca = new RunningCa(root, port)) {
            new ClientFiles(ca.layout, ca.organisation).write();
            Path directory = root;
            for (String line : Resources.readLines(Resources.getResource("test-network.txt"), StandardCharsets.UTF_8)) {
                if (line.startsWith("[")) {
                    directory = root.resolve("organizations").resolve(line.substring(1, line.length() - 1));
                } else if (!line.isEmpty() && !line.startsWith("#")) {
                    String[] words =
                            line.replace("7054", Integer.toString(port)).split(" +", 2);
                    check(
                            words[0],
                            directory.resolve(words[1]),
                            certificate(directory.resolve("ca/ca." + directory.getFileName() + "-cert.pem")));
                }
            }
            assertThat(ca.organisation.directory().resolve("msp/config.yaml"))
                    .as("the file that scripts copy to enrolled users")
                    .content()
                    .contains("OrganizationalUnitIdentifier: client")
                    .doesNotContain("cacerts");
        }
    }

    private static void check(String kind, Path file, X509Certificate ca) {
        switch (kind) {
            case "root" -> assertThat(certificate(file)).as("%s", file).isEqualTo(ca);
            case "issued" ->
                assertThatCode(() -> certificate(file).verify(ca.getPublicKey()))
                        .as("%s", file)
                        .doesNotThrowAnyException();
            case "keystore" ->
                assertThat(file.toFile().list())
                        .as("%s", file)
                        .singleElement()
                        .asString()
                        .endsWith("_sk");
            case "file" -> assertThat(file).isNotEmptyFile();
            case "idemix", "server", "moved" -> assertThat(file).doesNotExist();
            default -> throw new AssertionError("unknown kind " + kind);
        }
    }

    private static X509Certificate certificate(Path file) {
        return PemText.read(file).certificates().get(0);
    }

    @Test
    void theSameIdentitiesAreRegistered() throws Exception {
        Map<String, String> types = Map.of("admin", "client", "peer0", "peer", "user1", "client", "org1admin", "admin");
        try (RunningCa ca = new RunningCa(root, Ports.free())) {
            CaClient client = ca.newClient();
            for (Map.Entry<String, String> identity : types.entrySet()) {
                String id = identity.getKey();
                client.send(id + ":" + id + "pw POST enroll {CSR(CN=" + id + ")}");
                assertThat(new PemText(id, client.certificate(id))
                                .certificates()
                                .get(0)
                                .getSubjectX500Principal())
                        .hasToString("CN=" + id + ", OU=" + identity.getValue());
            }
            assertThat(client.send("admin GET identities")
                            .json()
                            .field("result")
                            .field("identities")
                            .elements())
                    .hasSize(types.size());
        }
    }
}
