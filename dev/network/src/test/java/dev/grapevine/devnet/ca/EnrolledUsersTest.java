package dev.grapevine.devnet.ca;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.node.server.Ports;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EnrolledUsersTest {
    @Test
    @Tag("full")
    void aStandInHasTheSubjectAndAttributesOfTheLatestEnrolment(@TempDir Path root) throws Exception {
        try (RunningCa ca = new RunningCa(root, Ports.free())) {
            CaClient client = ca.newClient();
            EnrolledUsers users = new EnrolledUsers(ca.organisation);
            client.send("admin:adminpw POST enroll {CSR(CN=admin)}");
            client.send(
                    "admin POST register {\"id\":\"../carol\",\"secret\":\"pw\",\"affiliation\":\"org1\",\"attrs\":[{\"name\":\"role\",\"value\":\"clerk\"}]}");
            assertThat(users.names()).containsExactly("admin");

            for (String request :
                    List.of("{CSR(CN=../carol)}", "{CSR(O=Shop,CN=../carol),\"attr_reqs\":[{\"name\":\"role\"}]}")) {
                assertThat(client.send("../carol:pw POST enroll " + request).status())
                        .isEqualTo(201);
                X509Certificate original = new PemText("the wallet", client.certificate("../carol"))
                        .certificates()
                        .get(0);
                X509Certificate standIn = PemText.read(users.standIn("../carol").certificate())
                        .certificates()
                        .get(0);
                assertThat(standIn.getSubjectX500Principal().getEncoded())
                        .isEqualTo(original.getSubjectX500Principal().getEncoded());
                assertThat(standIn.getIssuerX500Principal()).isEqualTo(original.getIssuerX500Principal());
                assertThat(standIn.getExtensionValue(CertificateAuthority.ATTRIBUTES))
                        .isNotEmpty()
                        .isEqualTo(original.getExtensionValue(CertificateAuthority.ATTRIBUTES));
            }
            assertThat(users.names()).containsExactly("../carol", "admin");
        }
    }
}
