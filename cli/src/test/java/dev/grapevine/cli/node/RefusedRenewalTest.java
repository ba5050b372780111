package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.Revocation;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.node.Await;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.TestMembers;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.node.metrics.PrometheusMeters;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.PeerOptions;
import dev.grapevine.peer.standalone.StandalonePeer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Provoked;
import dev.grapevine.proto.health.Provokes;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A peer in one channel gets certificates with which it would be worse off. */
@Tag("full")
class RefusedRenewalTest {
    private static final String FINDING = "renewal_refused";
    private static final String FORCE = "{\"force\": true}";
    private static final String SERVICE = "org1.default.svc";
    private static final Map<String, String> BALANCED = Map.of("CORE_PEER_RENEWAL_SERVICEHOSTS", SERVICE);

    private final NodeResources resources = NodeResources.create(2, 2);
    private final String address = TestMembers.freeAddress();
    private final String operations = TestMembers.freeAddress();
    private final Path directory;
    private final TestOrganisation organisation;
    private final MemberMaterial member;
    private final Path files;
    private StandalonePeer peer;

    RefusedRenewalTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        organisation = TestOrganisation.peers("Org1", 2, directory);
        member = organisation.material().nodes().get(0);
        files = organisation.folder(member);
        Files.writeString(files.resolve("core.yaml"), """
            peer:
              address: %1$s
              listenAddress: %1$s
              localMspId: Org1MSP
              mspConfigPath: msp
              fileSystemPath: storage
              tls:
                enabled: true
                cert: {file: tls/server.crt}
                key: {file: tls/server.key}
                rootcert: {file: tls/ca.crt}
              gossip: {bootstrap: %1$s, orgLeader: false, useLeaderElection: false}
            operations: {listenAddress: %2$s}
            metrics: {provider: prometheus}
            """.formatted(address, operations));
        peer = create(Map.of());
    }

    private StandalonePeer create(Map<String, String> variables) {
        return ForegroundPeer.create(
                NodeCommand.read(files.resolve("core.yaml"), variables),
                resources,
                new PrometheusMeters(),
                new LogbackLevels(),
                StandalonePeer.Probes.GRAPEVINE);
    }

    @BeforeEach
    void startAndJoin() throws IOException {
        peer.start();
        Block genesis = GenesisBlock.of(ChannelProfile.of(
                new ChannelId("lab"),
                List.of(organisation.asPeers()),
                List.of(TestOrganisation.orderers(directory).asOrderers(TestMembers.freeAddress())),
                Instant.now()));
        channel("join", "-b=" + Files.write(directory.resolve("lab.block"), genesis.toByteArray()));
    }

    @AfterEach
    void stop() {
        peer.close();
        resources.close();
    }

    private void channel(String verb, String argument) {
        CommandRun run = asAdministrator(verb, argument);
        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    private CommandRun asAdministrator(String verb, String argument) {
        return call(administrator(), "channel", verb, argument);
    }

    private CommandRun dropRevocations() {
        return call(administrator(), "node", "drop-revocations");
    }

    private Path administrator() {
        return organisation.folder().resolve("users/Admin@org1.example/msp");
    }

    private CommandRun call(Path msp, String... command) {
        Stream<String> connection = Stream.of(
                "--peer=" + address, "--msp-id=Org1MSP", "--tls-ca=" + files.resolve("tls/ca.crt"), "--msp-dir=" + msp);
        return CommandRun.of(Stream.concat(Stream.of(command), connection).toArray(String[]::new));
    }

    private String request(String method, String path, String body) {
        HttpResponse<String> response = HttpClient.newHttpClient()
                .sendAsync(
                        HttpRequest.newBuilder(URI.create("http://" + operations + path))
                                .method(method, HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .join();
        return response.statusCode() + " " + response.body();
    }

    private void write(String file, ByteString content) throws IOException {
        Files.write(files.resolve(file), content.toByteArray());
    }

    private void writeTls(IssuedCertificate certificate) throws IOException {
        write("tls/server.crt", certificate.pem());
        write("tls/server.key", certificate.keyPem());
    }

    private void writeEnrollment(IssuedCertificate certificate) throws IOException {
        write("msp/signcerts/" + member.name() + "-cert.pem", certificate.pem());
        write("msp/keystore/priv_sk", certificate.keyPem());
    }

    private IssuedCertificate tls(String host, int firstHour, int lastHour) {
        return tls(List.of(host), firstHour, lastHour);
    }

    private List<String> hostsAnd(String... more) {
        return Stream.concat(TlsTrust.hostsOf(member.tls().certificate()).stream(), Stream.of(more))
                .toList();
    }

    private IssuedCertificate tls(List<String> hosts, int firstHour, int lastHour) {
        return organisation
                .material()
                .tlsAuthority()
                .withValidity(hours(firstHour, lastHour))
                .issueTls(member.name(), hosts);
    }

    private static Validity hours(int first, int last) {
        return new Validity(
                Instant.now().plus(Duration.ofHours(first)), Instant.now().plus(Duration.ofHours(last)));
    }

    private void assertRefused(String reason) {
        peer.renew();
        assertThat(request("GET", "/network", "")).contains(FINDING, reason);
        assertThat(request("PUT", "/certificates", "")).startsWith("409").contains(reason);
    }

    private void assertInUse() {
        peer.renew();
        assertThat(request("GET", "/network", "")).doesNotContain(FINDING);
        assertThat(request("PUT", "/certificates", "")).startsWith("200");
    }

    private void restart(Map<String, String> variables) throws IOException {
        peer.close();
        peer = create(variables);
        peer.start();
    }

    private List<HealthFinding> findings() {
        return RunningPeer.of(NodeCommand.read(files.resolve("core.yaml"), Map.of()))
                .flatMap(RunningPeer::findings)
                .orElseThrow();
    }

    private void writeCrl(IssuedCertificate... revoked) throws IOException {
        Files.createDirectories(files.resolve("msp/crls"));
        write("msp/crls/crl.pem", Revocation.list(organisation.material().authority(), List.of(revoked)));
    }

    private boolean acceptsTheAdministrator() {
        return asAdministrator("list", "--json").exitCode() == 0;
    }

    @Test
    @Provokes({"host_name_lost", "service_name_lost"})
    void aLostNameIsRefusedAndARestartDoesNotHideIt() throws IOException {
        writeTls(tls(hostsAnd("*.default.svc", "spare"), -1, 24));
        restart(BALANCED);
        writeTls(tls(hostsAnd("*.default.svc"), -1, 24));
        assertRefused("not spare");
        restart(BALANCED);
        Provoked.assertRaised("host_name_lost", findings(), "spare");
        Await.eventually(() -> assertThat(findings()).noneMatch(HealthFinding::unready));

        writeTls(member.tls());
        restart(BALANCED);
        Provoked.assertRaised(
                "service_name_lost",
                findings().stream().filter(HealthFinding::unready).toList(),
                SERVICE,
                "spare");

        assertThat(request("PUT", "/certificates", FORCE)).startsWith("202");
        assertInUse();
        restart(BALANCED);
        assertThat(findings()).noneMatch(finding -> finding.name().endsWith("_name_lost"));
    }

    @Test
    @Provokes("revocation_missing")
    void aRevocationEndsOnlyWhenAnAdministratorDropsIt() throws IOException {
        IssuedCertificate user = organisation.material().authority().issueIdentity("another", List.of());
        writeCrl(user);
        assertInUse();
        Files.delete(files.resolve("msp/crls/crl.pem"));
        restart(Map.of());
        Provoked.assertRaised("revocation_missing", findings());

        assertThat(request("PUT", "/certificates", "{\"force\": \"revocations\"}"))
                .startsWith("403")
                .contains("node drop-revocations");
        assertThat(request("PUT", "/certificates", FORCE)).startsWith("200");
        assertThat(call(files.resolve("msp"), "node", "drop-revocations").err()).containsIgnoringCase("admin");
        assertInUse();
        Provoked.assertRaised("revocation_missing", findings());

        assertThat(dropRevocations().out()).contains("is restarting");
        assertInUse();
        assertThat(dropRevocations().out()).contains("already uses");
        restart(Map.of());
        assertThat(findings()).noneMatch(finding -> finding.name().equals("revocation_missing"));
    }

    @Test
    void aRevokedAdministratorCannotReinstateItself() throws IOException {
        writeCrl(organisation.material().admin().identity());
        assertInUse();
        writeCrl(organisation.material().authority().issueIdentity("another", List.of()));
        assertThat(request("PUT", "/certificates", FORCE)).startsWith("202");
        assertInUse();
        assertThat(dropRevocations().err()).contains("revoked");
        // Files for an earlier release may still have this key.
        restart(Map.of("CORE_PEER_RENEWAL_REMEMBER", "false"));
        assertThat(acceptsTheAdministrator()).isFalse();

        write("storage/renewal", ByteString.copyFromUtf8("crl AAAA"));
        assertThatThrownBy(() -> create(Map.of())).hasMessageContainingAll("not a revocation list", "remove");
        Files.delete(files.resolve("storage/renewal"));
        restart(Map.of());
        assertThat(acceptsTheAdministrator()).isTrue();
    }

    @Test
    void nothingIsDroppedWhileACertificateIsRefused() throws IOException {
        writeCrl(organisation.material().authority().issueIdentity("first", List.of()));
        assertInUse();
        writeCrl(organisation.material().authority().issueIdentity("second", List.of()));
        writeTls(tls("elsewhere", -1, 24));

        CommandRun run = dropRevocations();

        assertThat(run.exitCode()).isOne();
        assertThat(run.err()).contains("valid for elsewhere");
    }

    @Test
    @Provokes("crl_ignored")
    void aCrlThatRevokesNothingNewRestartsNothing() throws IOException {
        IssuedCertificate admin = organisation.material().admin().identity();
        IssuedCertificate another = organisation.material().authority().issueIdentity("another", List.of());
        writeCrl(admin, another);
        assertInUse();
        // Every start deletes this directory.
        Path untouched = Files.createDirectory(files.resolve("storage/ledgers/_unfinished"));

        writeCrl(another, admin);
        assertInUse();
        OrganisationMaterial other =
                organisation.underAnotherCa(directory.resolve("other")).material();
        write("msp/crls/other.pem", Revocation.list(other.authority(), List.of(admin)));
        assertInUse();
        Await.eventually(() -> Provoked.assertRaised("crl_ignored", findings(), "no CA of the MSP has signed"));

        Files.delete(files.resolve("msp/crls/other.pem"));
        assertInUse();
        Await.eventually(() ->
                assertThat(findings()).noneMatch(finding -> finding.component().equals("MSP directory")));
        assertThat(untouched).exists();
        assertThat(acceptsTheAdministrator()).isFalse();
    }

    @Test
    void aFaultOfTheMspIsRefusedIfItCouldWidenTheTrust() throws IOException {
        Files.createSymbolicLink(files.resolve("msp/keystore/key.pem"), Path.of("old_sk"));
        assertInUse();

        write("msp/crls", Revocation.list(organisation.material().authority(), List.of()));
        assertRefused("crls is a file");
        Files.delete(files.resolve("msp/crls"));

        Path config = files.resolve("msp/config.yaml");
        Files.writeString(config, Files.readString(config).replace("cacerts/", "units/"));
        Files.createSymbolicLink(files.resolve("msp/units"), Path.of("units"));
        assertRefused("msp/units");
    }

    @Test
    void crlsThatCannotBeListedAreRefusedUntilTheyCan() throws IOException {
        Path volume = directory.resolve("volume");
        Files.createSymbolicLink(files.resolve("msp/crls"), volume);
        assertRefused("msp/crls");
        assertThatThrownBy(() -> create(Map.of())).hasMessageContaining("msp/crls");

        Files.createDirectory(volume);
        write(
                "msp/crls/crl.pem",
                Revocation.list(
                        organisation.material().authority(),
                        List.of(organisation.material().admin().identity())));
        assertInUse();
        assertThat(acceptsTheAdministrator()).isFalse();

        Files.move(volume, directory.resolve("away"));
        assertRefused("msp/crls");
        assertThat(acceptsTheAdministrator()).isFalse();
    }

    @Test
    void aRefusedCertificateDoesNotDelayARevocation() throws IOException {
        writeTls(tls("elsewhere", -1, 24));
        writeCrl(organisation.material().admin().identity());

        peer.renew();

        assertRefused("valid for elsewhere");
        assertThat(acceptsTheAdministrator()).isFalse();
        writeTls(member.tls());
        Files.delete(files.resolve("msp/crls/crl.pem"));
        assertInUse();
        assertThat(acceptsTheAdministrator()).isFalse();
        restart(Map.of());
        assertThat(acceptsTheAdministrator()).as("after a restart").isFalse();
    }

    @Test
    void restoredFilesClearTheFindingWithoutARestart() throws IOException {
        String stored = "storage/ledgers/_unfinished";
        // Every start deletes this directory.
        Files.createDirectory(files.resolve(stored));
        writeTls(tls("ca-client", -1, 24));
        assertRefused("valid for ca-client, not 127.0.0.1");
        writeTls(tls("127.0.0.1", 1, 24));
        assertRefused("server-tls certificate is not valid before");
        Files.delete(files.resolve("tls/server.key"));
        assertRefused("server.key");

        writeTls(member.tls());

        assertInUse();
        assertThat(files.resolve(stored)).exists();
    }

    @Test
    void unknownCasAreRefusedUntilNoChannelObjects() throws IOException {
        OrganisationMaterial other =
                organisation.underAnotherCa(directory.resolve("other")).material();
        writeTls(other.nodes().get(0).tls());
        assertRefused("server-tls certificate is not valid in channel lab");
        writeTls(member.tls());
        write("msp/cacerts/ca.org1.example-cert.pem", other.authority().own().pem());
        writeEnrollment(other.nodes().get(0).identity());
        assertRefused("enrollment certificate is not valid in channel lab");

        channel("leave", "-c=lab");

        assertInUse();
    }

    @Test
    void forceAppliesOnlyToThePresentFiles() throws IOException {
        writeTls(tls("first", -1, 24));
        assertThat(request("PUT", "/certificates", FORCE)).startsWith("202");
        writeTls(tls("second", -1, 24));
        assertRefused("valid for second");

        assertThat(request("PUT", "/certificates", FORCE)).startsWith("202");
        assertInUse();

        writeTls(tls("second", -1, 48));
        assertInUse();
        write("tls/server.key", member.tls().keyPem());
        assertThat(request("PUT", "/certificates", FORCE)).startsWith("409");
    }

    @Test
    void anExpiredCertificateIsNotWorthKeeping() throws IOException {
        writeTls(tls("127.0.0.1", -2, -1));
        assertRefused("expired at");
        assertThat(request("PUT", "/certificates", FORCE)).startsWith("202");
        assertInUse();

        writeTls(tls("ca-client", -1, 24));

        assertInUse();
    }

    @Test
    void aHalfRenewedOperationsCertificateDoesNotStopThePeer() throws IOException {
        peer.close();
        write("operations.crt", member.tls().pem());
        try (StandalonePeer secured = create(Map.of(
                "CORE_OPERATIONS_TLS_ENABLED",
                "true",
                "CORE_OPERATIONS_TLS_CERT_FILE",
                files.resolve("operations.crt").toString(),
                "CORE_OPERATIONS_TLS_KEY_FILE",
                files.resolve("tls/server.key").toString()))) {
            secured.start();
            write("operations.crt", tls("127.0.0.1", -1, 24).pem());

            secured.renew();

            assertThat(CommandRun.of("doctor", "--config=" + files.resolve("core.yaml"))
                            .out())
                    .contains("operations.tls cannot be used");
        }
    }

    @Test
    void theDoctorReportsAnExpiryOnceAndKnowsThePeerUnderAnotherName() throws IOException {
        writeTls(tls(hostsAnd(), -100, 1));
        assertInUse();
        Map<String, String> alias = Map.of("CORE_PEER_GOSSIP_BOOTSTRAP", address.replace("127.0.0.1", "localhost"));

        List<Finding> findings = DoctorCommand.examine(NodeCommand.read(files.resolve("core.yaml"), alias), resources);

        assertThat(findings.stream().map(Finding::text).collect(Collectors.joining("\n")))
                .contains("is this peer itself", "channel lab is at height 1")
                .doesNotContain("does not report", "no bootstrap peer has tried it")
                .containsOnlyOnce("server-tls certificate");
    }

    @Test
    void theDoctorTrustsTheTlsCasOfTheChannels() throws IOException {
        MemberFiles sibling = organisation.node(1);
        String bootstrap = TestMembers.freeAddress();
        // Only the channel has the CA now, and the file suffices for calling this peer.
        write("tls/ca.crt", member.tls().pem());
        assertInUse();
        try (GossipPeer other = GossipPeer.create(
                PeerOptions.embedded(sibling.msp(), sibling.mspId(), bootstrap, directory.resolve("sibling"))
                        .withTls(sibling.tls()),
                resources,
                Meters.NONE)) {
            other.start().join();

            assertThat(DoctorCommand.examine(
                            NodeCommand.read(
                                    files.resolve("core.yaml"), Map.of("CORE_PEER_GOSSIP_BOOTSTRAP", bootstrap)),
                            resources))
                    .extracting(Finding::what)
                    .contains("the bootstrap peer " + bootstrap + " responds and accepts this peer");
        }
    }

    @Test
    @Provokes("external_endpoint_unresolved")
    void anExternalNameWithoutADnsRecordIsReported() throws IOException {
        restart(Map.of("CORE_PEER_GOSSIP_EXTERNALENDPOINT", "peer0.invalid:7051"));

        Await.eventually(
                Duration.ofMinutes(2),
                () -> Provoked.assertRaised("external_endpoint_unresolved", findings(), "peer0.invalid"));
    }
}
