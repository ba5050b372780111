package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.node.server.Ports;
import dev.grapevine.peer.standalone.StandalonePeer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A peer whose certificates are renewed while it runs, behind a symbolic link as in containers, as {@code grapevine doctor} sees it. */
@Tag("system")
class StandalonePeerTest {
    private static final String FORMER = "still uses its previous enrollment certificate";

    @TempDir
    private Path folder;

    private final NodeResources resources = NodeResources.create(2, 2);
    private final OrganisationMaterial organisation = OrganisationMaterial.generate(
            OrganisationSpec.peers("Org1", "org1.example", 1), Validity.startingNow(Instant.now()), new Random(1));
    private final MemberMaterial member = organisation.nodes().get(0);
    private Path msp;
    private Path file;
    private int operationsPort;
    private StandalonePeer service;

    @BeforeEach
    void startThePeer() throws IOException {
        msp = organisation
                .writeTo(folder)
                .resolve("peers")
                .resolve(member.name())
                .resolve("msp");
        Files.createSymbolicLink(folder.resolve("mounted"), msp);
        file = folder.resolve("core.yaml");
        operationsPort = Ports.free();
        Files.writeString(file, """
            peer:
              address: 127.0.0.1:%1$d
              listenAddress: 127.0.0.1:%1$d
              localMspId: Org1MSP
              mspConfigPath: mounted
              fileSystemPath: storage
              tls: {enabled: false}
              gossip: {externalEndpoint: 127.0.0.1:%1$d}
            operations: {listenAddress: 127.0.0.1:%2$d}
            """.formatted(Ports.free(), operationsPort));
        service = ForegroundPeer.create(
                NodeCommand.read(file, System.getenv()),
                resources,
                new PrometheusMeters(),
                new LogbackLevels(),
                StandalonePeer.Probes.GRAPEVINE);
        service.start();
    }

    @AfterEach
    void stopThePeer() {
        service.close();
        resources.close();
    }

    private CommandRun doctor() {
        CommandRun run = CommandRun.of("doctor", "--config", file.toString());
        assertThat(run.out()).contains("this peer is running and listening at");
        return run;
    }

    private void write(Path where, ByteString content) throws IOException {
        Files.write(msp.resolve(where), content.toByteArray());
    }

    private Path certificate() {
        return Path.of("signcerts", member.name() + "-cert.pem");
    }

    private IssuedCertificate issue(Validity validity) {
        return organisation.authority().withValidity(validity).issueIdentity(member.name(), NodeRole.PEER);
    }

    @Test
    void takesANewCertificateOnceItsKeyIsThere() throws IOException {
        IssuedCertificate renewed = issue(Validity.startingNow(Instant.now()));

        write(certificate(), renewed.pem());
        service.renew();
        assertThat(CommandRun.of("doctor", "--config", file.toString()).exitCode())
                .isEqualTo(1);

        write(Path.of("keystore", "priv_sk"), renewed.keyPem());
        assertThat(doctor().out()).contains(FORMER);
        service.renew();
        assertThat(doctor().out()).doesNotContain(FORMER);
        assertThat(doctor().exitCode()).isZero();
    }

    @Test
    void saysWhatItThinksOfTheCertificatesAndTakesThemAtOnce() throws IOException, InterruptedException {
        assertThat(look()).startsWith("200").contains("already uses these certificates");
        IssuedCertificate renewed = issue(Validity.startingNow(Instant.now()));
        write(certificate(), renewed.pem());
        service.renew();
        assertThat(look()).startsWith("409").contains("key");
        assertThat(service.news().availablePermits()).isZero();

        write(Path.of("keystore", "priv_sk"), renewed.keyPem());
        assertThat(look()).startsWith("202").contains("new certificates");
        assertThat(service.news().availablePermits()).isOne();
        service.renew();
        assertThat(look()).startsWith("200");
        assertThat(doctor().out()).doesNotContain(FORMER);
    }

    @Test
    void aStartThatWaitsForTheDirectoryIsCancelled() {
        StandalonePeer second = ForegroundPeer.create(
                NodeCommand.read(file, System.getenv()),
                resources,
                new PrometheusMeters(),
                new LogbackLevels(),
                StandalonePeer.Probes.GRAPEVINE);
        FutureTask<Void> start = new FutureTask<>(() -> {
            second.start();
            return null;
        });
        resources.control().execute(start);

        boolean unused = second.cancelStart();

        assertThatThrownBy(() -> start.get(30, TimeUnit.SECONDS)).hasMessageContaining("another process is using");
        assertThat(service.cancelStart()).as("a peer that runs").isTrue();
        assertThat(doctor().exitCode()).isZero();
    }

    private String look() throws IOException, InterruptedException {
        URI page = URI.create("http://127.0.0.1:" + operationsPort + "/certificates");
        HttpResponse<String> answer = HttpClient.newHttpClient()
                .send(
                        HttpRequest.newBuilder(page)
                                .PUT(HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        return answer.statusCode() + " " + answer.body();
    }

    @Test
    void keepsItsCertificateWhenTheNewOneHasExpired() throws IOException {
        Instant now = Instant.now();
        IssuedCertificate expired =
                issue(new Validity(now.minus(Duration.ofMinutes(4)), now.minus(Duration.ofMinutes(1))));
        write(certificate(), expired.pem());
        write(Path.of("keystore", "priv_sk"), expired.keyPem());

        service.renew();

        assertThat(doctor().out()).contains(FORMER).contains("expired at");
    }
}
