package dev.grapevine.node.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.generate.ChainShape;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.node.EnrolledTls;
import dev.grapevine.node.GossipMember;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.TestMembers;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.node.config.ConfigurationException;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The settings for which others do not see a peer, each with the cause and the key that are named for it. */
@Tag("system")
class DoctorTest {
    private static final int TESTS = 19;
    private static final Clock CLOCK = Clock.systemUTC();

    @TempDir
    private static Path shared;

    private static final NodeResources RESOURCES = NodeResources.create(2, 2);
    private static TestOrganisation organisation;
    private static GossipMember helper;
    private static String bootstrap;
    /** Each has an identity of its own: the other peer remembers where it has looked for whom in vain. */
    private static int patients;

    @TempDir
    private Path folder;

    private Patient patient;

    @BeforeAll
    static void startTheOther() throws IOException, ConfigurationException {
        organisation = TestOrganisation.peers("Org1", 1 + TESTS, shared);
        Patient other = new Patient(
                shared, organisation, organisation.material().nodes().get(0), RESOURCES);
        bootstrap = other.address;
        helper = other.start("");
    }

    @AfterAll
    static void stopTheOther() {
        helper.close();
        RESOURCES.close();
    }

    @BeforeEach
    void prepare() throws IOException {
        patients++;
        patient = new Patient(
                folder, organisation, organisation.material().nodes().get(patients), RESOURCES);
    }

    private List<Finding> whileRunning() throws IOException, ConfigurationException {
        return whileRunning(CLOCK);
    }

    private List<Finding> whileRunning(Clock clock) throws IOException, ConfigurationException {
        try (GossipMember unused = patient.start(bootstrap)) {
            return patient.examine(bootstrap, clock);
        }
    }

    private static void assertOnlyWrong(List<Finding> findings, String key, String cause) {
        assertThat(findings).filteredOn(Finding::isWrong).singleElement().satisfies(finding -> {
            assertThat(finding.key()).isEqualTo(key);
            assertThat(finding.what()).contains(cause);
            assertThat(finding.remedy()).contains(key);
        });
    }

    @Test
    void findsNothingWrongWithAPeerThatOthersSee() throws IOException, ConfigurationException {
        assertThat(whileRunning()).allMatch(finding -> finding.level() == Finding.Level.GOOD);
    }

    @Test
    void findsAWrongExternalEndpoint() throws IOException, ConfigurationException {
        String elsewhere = TestMembers.freeAddress();
        patient.with("peer.gossip.externalEndpoint", elsewhere);

        assertOnlyWrong(whileRunning(), "peer.gossip.externalEndpoint", "cannot reach this peer at " + elsewhere);
    }

    @Test
    void findsThatItsOwnPortIsBlocked() throws IOException, ConfigurationException {
        String blocked = TestMembers.freeAddress();
        patient.with("peer.gossip.endpoint", blocked);

        assertOnlyWrong(whileRunning(), "peer.gossip.endpoint", "cannot reach this peer at " + blocked);
    }

    @Test
    void findsAWrongMspId() throws IOException, ConfigurationException {
        patient.with("peer.localMspId", "Org7MSP");

        assertOnlyWrong(whileRunning(), "peer.localMspId", "the MSP ID Org1MSP");
    }

    @Test
    void findsAnExpiredCertificate() throws IOException, ConfigurationException {
        Instant now = Instant.now();
        patient.enrol(new Validity(now.minus(Duration.ofMinutes(4)), now.minus(Duration.ofMinutes(1))));

        assertThat(patient.examine(bootstrap, CLOCK))
                .filteredOn(Finding::isWrong)
                .first()
                .satisfies(finding -> {
                    assertThat(finding.what()).contains("expired at");
                    assertThat(finding.key()).isEqualTo("peer.mspConfigPath");
                });
    }

    @Test
    void findsThatTheCertificateExpiredWhileThePeerRan() throws IOException, ConfigurationException {
        Instant now = Instant.now();
        patient.enrol(new Validity(now.minus(Duration.ofMinutes(4)), now.plus(Duration.ofHours(1))));
        try (GossipMember unused = patient.start(bootstrap)) {
            patient.enrol(Validity.startingNow(now));

            assertThat(patient.examine(bootstrap, Clock.offset(CLOCK, Duration.ofHours(2))))
                    .filteredOn(Finding::isWrong)
                    .anySatisfy(finding -> {
                        assertThat(finding.what()).contains("still uses an enrollment certificate that expired");
                        assertThat(finding.key()).isEqualTo("peer.mspConfigPath");
                    });
        }
    }

    @Test
    void findsAWrongClock() throws IOException, ConfigurationException {
        assertOnlyWrong(whileRunning(Clock.offset(CLOCK, Duration.ofHours(1))), "", "ahead of that of " + bootstrap);
    }

    @Test
    void findsAWrongTlsAuthority() throws IOException, ConfigurationException {
        TestOrganisation other = TestOrganisation.peers("Org2", 1, folder);
        patient.with(
                "peer.tls.rootcert.file",
                other.folder(other.material().nodes().get(0)).resolve("tls/ca.crt"));

        assertOnlyWrong(whileRunning(), "peer.tls.rootcert.file", "issued by a CA that this peer does not trust");
    }

    @Test
    void findsAWrongEnrolmentAuthority() throws IOException, ConfigurationException {
        TestOrganisation namesake = TestOrganisation.peers("Org2", 2, folder);
        patient.with(
                "peer.mspConfigPath",
                namesake.folder(namesake.material().nodes().get(1)).resolve("msp"));

        assertOnlyWrong(whileRunning(), "peer.mspConfigPath", "different CAs");
    }

    @Test
    void findsThatTheBootstrapPeerCannotBeReached() throws IOException, ConfigurationException {
        String nobody = TestMembers.freeAddress();
        try (GossipMember unused = patient.start(nobody)) {
            assertOnlyWrong(
                    patient.examine(nobody, CLOCK), "peer.gossip.bootstrap", nobody + " cannot be reached from here");
        }
    }

    @Test
    void doesNotBlameTheBootstrapPeerForTheOutboundProxy() throws IOException, ConfigurationException {
        Contact contact = Contact.unreachable(
                "peer0:7051", "nobody listens at the proxy proxy:3128 of HTTPS_PROXY", CLOCK.instant());

        Finding finding = new BootstrapPeerCheck(NodeOptions.of(patient.configuration("")), List::of, contact).judge();

        assertThat(finding.remedy()).contains("NO_PROXY").doesNotContain("Start that peer");
    }

    @Test
    void findsAProxyThatTerminatesTls() throws Exception {
        try (TerminatingProxy proxy = new TerminatingProxy(
                TestOrganisation.tls(organisation.material().nodes().get(1)),
                organisation.tlsRoots(),
                Endpoint.parse(bootstrap).value())) {
            assertThat(patient.examine(proxy.address(), CLOCK))
                    .filteredOn(finding -> finding.what().contains("bootstrap peer"))
                    .singleElement()
                    .satisfies(finding -> {
                        assertThat(finding.what()).contains("proxy");
                        assertThat(finding.remedy()).contains("passthrough");
                    });
        }
    }

    @Test
    void namesAnExpiredCa() throws IOException, ConfigurationException {
        Instant end = organisation.tlsRoots().get(0).getNotAfter().toInstant();

        assertThat(patient.examine("", Clock.fixed(end.plusSeconds(1), ZoneOffset.UTC)))
                .filteredOn(Finding::isWrong)
                .anySatisfy(finding -> {
                    assertThat(finding.what()).contains("tlsca.org1.example", "expired at");
                    assertThat(finding.key()).isEqualTo("peer.tls.cert.file");
                });
    }

    @Test
    void findsACaThatWasGeneratedTwice() throws IOException, ConfigurationException {
        TestOrganisation again = TestOrganisation.peers("Org1", 1, folder.resolve("again"));
        OrganisationMaterial.generate(again.material().spec(), Validity.startingNow(Instant.now()), new SecureRandom())
                .writeTo(folder.resolve("again"));
        patient.with(
                "peer.tls.rootcert.file",
                again.folder(again.material().nodes().get(0)).resolve("tls/ca.crt"));

        assertOnlyWrong(whileRunning(), "peer.tls.rootcert.file", "another CA with the same name");
    }

    /** The other peer requires a client certificate, and trusts only the root CA. */
    @Test
    void aPeerWorksWithTheDirectoriesOfAnIntermediateFabricCa() throws IOException, ConfigurationException {
        Path tls = folder.resolve("tls");
        EnrolledTls.write(tls, organisation.material().tlsAuthority());
        patient.with("peer.tls.cert.file", tls.resolve("signcerts/cert.pem"))
                .with("peer.tls.key.file", tls.resolve("keystore"))
                .with("peer.tls.rootcert.file", tls.resolve("tlscacerts"));

        assertThat(whileRunning()).allMatch(finding -> finding.level() == Finding.Level.GOOD);
    }

    @Test
    void namesConfigYamlIfTheMspHasNoAdministrators() throws IOException, ConfigurationException {
        Path config = patient.files().resolve("msp/config.yaml");
        Files.delete(config);

        assertOnlyWrong(patient.examine(bootstrap, CLOCK), "peer.mspConfigPath", config.toString());
    }

    @Test
    void reportsThatItsOwnCertificateMayNotSign() throws Exception {
        useCertificateThatMayNotSign(patient, "EC");

        assertThat(patient.examine("", CLOCK))
                .filteredOn(Finding::isWrong)
                .anyMatch(finding ->
                        finding.what().contains("digitalSignature, so clients in Java and Node.js refuse it"));
    }

    @Test
    void acceptsABootstrapPeerWhoseCertificateMayNotSign() throws Exception {
        Patient other = otherPatient();
        useCertificateThatMayNotSign(other, "EC");

        try (GossipMember unused = other.start("")) {
            assertThat(patient.examine(other.address, CLOCK))
                    .filteredOn(finding -> finding.what().contains("bootstrap peer"))
                    .singleElement()
                    .matches(finding -> !finding.isWrong());
        }
    }

    @Test
    void doesNotBlameTheCaForThePurposeOfABootstrapPeersCertificate() throws Exception {
        ChainShape.Sample sample = ChainShape.named("leaf for clients").sample();
        Patient other = otherPatient();
        other.with(
                        "peer.tls.cert.file",
                        pem("CERTIFICATE", sample.shown().get(0).getEncoded(), "leaf.pem"))
                .with("peer.tls.key.file", pem("PRIVATE KEY", sample.key().getEncoded(), "key.pem"));
        patient.with(
                "peer.tls.rootcert.file",
                pem("CERTIFICATE", sample.shown().get(1).getEncoded(), "ca.pem"));

        try (GossipMember unused = other.start("")) {
            assertThat(patient.examine(other.address, CLOCK))
                    .filteredOn(finding -> finding.what().contains("bootstrap peer"))
                    .singleElement()
                    .satisfies(finding -> assertThat(finding.what()).contains("is refused", "exclude serverAuth"));
        }
    }

    private Path pem(String type, byte[] der, String name) throws IOException {
        return Files.write(
                folder.resolve(name), Pem.encode(type, ByteString.copyFrom(der)).toByteArray());
    }

    private Patient otherPatient() throws IOException {
        return new Patient(
                Files.createDirectory(folder.resolve("other")),
                organisation,
                organisation.material().nodes().get(0),
                RESOURCES);
    }

    private void useCertificateThatMayNotSign(Patient peer, String algorithm) throws Exception {
        Path tls = folder.resolve("tls");
        EnrolledTls.writeWithoutDigitalSignature(tls, organisation.material().tlsAuthority(), algorithm);
        peer.with("peer.tls.cert.file", tls.resolve("signcerts/cert.pem"))
                .with("peer.tls.key.file", tls.resolve("keystore/b_sk"));
    }
}
