package dev.grapevine.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterInitTest {
    @TempDir
    private Path folder;

    @Test
    void aMemberCanBeDialledAtEveryAddressThatFollowsItsName() throws Exception {
        CommandRun run = init("web1=10.0.0.1,web1.example.com,fd00::1", "web2");

        assertThat(run.out()).contains("has the certificates of web1, web2");
        assertThat(addressesOf("web1"))
                .containsExactlyInAnyOrder("web1", "10.0.0.1", "web1.example.com", "fd00:0:0:0:0:0:0:1", "localhost");
        assertThat(addressesOf("web2")).containsExactlyInAnyOrder("web2", "localhost");
    }

    @ParameterizedTest
    @CsvSource({
        "web1=10.0.0.1:7946, without a port",
        "web1=, cannot be in a certificate",
        "=10.0.0.1, is not a valid host or domain name"
    })
    void anAddressThatNoCertificateCanHaveIsRefused(String member, String reason) {
        CommandRun run = init(member, "web2");

        assertThat(run.exitCode()).isNotZero();
        assertThat(run.err()).contains(reason);
        assertThat(folder.resolve("cluster")).doesNotExist();
    }

    @Test
    void aSecondRunAddsMembersAndReplacesNone() throws Exception {
        init("web1", "web2");
        String authority = Files.readString(folder.resolve("cluster/peers/web1/tls/ca.crt"));

        assertThat(init("web3", "web1").err()).contains("web1 already exists");
        assertThat(init("web3=10.0.0.3", "web4").exitCode()).isZero();

        assertThat(addressesOf("web3")).contains("10.0.0.3");
        assertThat(folder.resolve("cluster/peers/web3/tls/ca.crt")).hasContent(authority);
        assertThat(folder.resolve("cluster/peers/web3/msp/cacerts/ca.cluster-cert.pem"))
                .hasSameTextualContentAs(folder.resolve("cluster/peers/web1/msp/cacerts/ca.cluster-cert.pem"));
    }

    private CommandRun init(String one, String other) {
        return CommandRun.of(
                "cluster",
                "init",
                one,
                other,
                "--output",
                folder.resolve("cluster").toString());
    }

    private List<Object> addressesOf(String member) throws Exception {
        try (InputStream file = Files.newInputStream(folder.resolve("cluster/peers/" + member + "/tls/server.crt"))) {
            X509Certificate certificate =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(file);
            return certificate.getSubjectAlternativeNames().stream()
                    .<Object>map(name -> name.get(1))
                    .toList();
        }
    }
}
