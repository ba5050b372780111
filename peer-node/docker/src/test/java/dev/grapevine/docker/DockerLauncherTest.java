package dev.grapevine.docker;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.TestArchive;
import dev.grapevine.chaincode.TestHost;
import dev.grapevine.chaincode.TestShim;
import dev.grapevine.chaincode.connection.ServiceLauncher;
import dev.grapevine.chaincode.connection.TemplateValues;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.launch.Instance;
import dev.grapevine.chaincode.launch.Launches;
import dev.grapevine.chaincode.server.PeerConnection;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.crypto.generate.CertificateAuthority;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.generate.SubjectTemplate;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.pem.SystemCas;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Docker against a stand-in for the engine, which proves nothing about a real engine or Fabric's images. */
@Tag("system")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DockerLauncherTest {
    private static final ChaincodePackage SHOP = source("golang", "shop");

    /** What the configuration's reader makes of Fabric's sample file. */
    private static final Map<String, Object> HOST_CONFIG = Map.of(
            "NetworkMode",
            "host",
            "Memory",
            2147483648L,
            "LogConfig",
            Map.of("Type", "json-file", "Config", Map.of("max-size", "50m", "max-file", "5")));

    private static final List<String> LOGGING = List.of(
            "CORE_CHAINCODE_LOGGING_LEVEL=info",
            "CORE_CHAINCODE_LOGGING_SHIM=warn",
            "CORE_CHAINCODE_LOGGING_FORMAT=%{message}");

    private final StandInEngine engine = new StandInEngine();
    private final Path directory;
    private final TestHost host;

    /** The path of a Unix socket may have about 100 characters, which a directory below the project can exceed. */
    private final Path socket =
            Files.createTempDirectory(Path.of("/tmp"), "engine").resolve("socket");

    private final String endpoint = engine.listen(socket);

    DockerLauncherTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        this.host = new TestHost(directory);
    }

    @AfterEach
    void stop() throws IOException {
        try (engine) {
            host.close();
        } finally {
            Files.delete(socket);
            Files.delete(socket.getParent());
        }
    }

    private static ChaincodePackage source(String type, String label) {
        return new TestArchive()
                .file("src/main", "the sources")
                .asPackage("{\"type\": \"%s\", \"label\": \"%s\", \"path\": \"shop\"}".formatted(type, label));
    }

    private Launches peer() {
        return peer(endpoint, Optional.empty());
    }

    private static DockerSettings settings(String at, Optional<DockerSettings.Tls> tls) {
        return new DockerSettings(
                at, tls, "lab", "peer2.org1", DockerSettings.Images.defaults(), HOST_CONFIG, LOGGING, false);
    }

    private Launches peer(String at, Optional<DockerSettings.Tls> tls) {
        return host.launches(
                new ServiceLauncher(host.dialer(), TemplateValues.NONE),
                settings(at, tls).create(host.context(true)));
    }

    /** Waits until a chaincode's container other than the given one has been started. */
    private StandInEngine.Container started(PackageId id, StandInEngine.Container... earlier) throws IOException {
        String name = Names.of("lab", "peer2.org1", id).container();
        eventually(() -> assertThat(engine.containers.get(name))
                .isNotNull()
                .matches(container ->
                        container.started.isDone() && !List.of(earlier).contains(container)));
        return engine.containers.get(name);
    }

    /** Plays the chaincode in a container, with the address in its command and the files that were uploaded to it. */
    private static TestShim register(PackageId id, StandInEngine.Container container) throws IOException {
        String command = container.creation.json().field("Cmd").any().toString();
        assertThat(container.uploaded.toStringUtf8())
                .as("an uncompressed archive")
                .startsWith("/etc/hyperledger/");
        Map<String, ByteString> files = Transcript.files(container.uploaded);
        return new TestShim(
                id.text(),
                Endpoint.parse(command.replaceAll("(?s).*(127\\.0\\.0\\.1:\\d+).*", "$1"))
                        .value(),
                Optional.of(new PeerConnection.Tls(
                        files.get("/etc/hyperledger/fabric/client_pem.crt 0 644"),
                        files.get("/etc/hyperledger/fabric/client_pem.key 0 644"),
                        files.get("/etc/hyperledger/fabric/peer.crt 0 644"))));
    }

    private List<String> paths() {
        return engine.calls.stream().map(StandInEngine.Call::path).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"golang", "node", "java"})
    void everyCallIsAGoPeersButForCleaningUpExplainingAnExitAndTheArgumentsOfScripts(String type) throws IOException {
        Launches peer = peer();
        PackageId id = host.install(peer, source(type, "d" + type));
        CompletableFuture<ChaincodeStream> stream = peer.open(id);
        started(id).exit.complete(1);
        assertThatThrownBy(stream::join).hasMessageContaining("container exited with 1");
        peer.stop().join();

        String goPeer = Files.readString(Path.of("src/test/resources/go-peer", type + ".txt"))
                .replaceAll("(?m)^#.*\n", "");
        String attach =
                "POST /v1.47/containers/lab-peer2.org1-d" + type + "-HASH/attach logs=1 stderr=1 stdout=1 stream=1\n";
        String inspection = "GET /v1.47/containers/lab-peer2.org1-d" + type + "-HASH/json\n";
        assertThat(String.join("\n", Transcript.of(engine.calls)) + "\n")
                .isEqualTo((goPeer.substring(0, goPeer.indexOf('\n', goPeer.lastIndexOf("/wait")) + 1) + inspection)
                        .replace("DELETE /v1.47/containers/BUILD", "DELETE /v1.47/containers/BUILD force=1")
                        .replace(
                                "SCRIPT\n  Image: hyperledger/fabric-ccenv",
                                "SCRIPT\n  Cmd: sh\n  Cmd: shop\n  Image: hyperledger/fabric-ccenv")
                        .replace("SCRIPT\n  Env:", "SCRIPT\n  Cmd: sh\n  Cmd: ADDRESS\n  Env:")
                        .replace("/build networkmode=host rm=0", "/build forcerm=1 networkmode=host rm=1")
                        .replace("PUT /v1.47/containers/lab-", attach + "PUT /v1.47/containers/lab-"));
    }

    @Test
    void anImageThatExistsIsNotBuiltAtAnInstallationOrARestartButARemovedOneIs() throws IOException {
        String image = Names.of("lab", "peer2.org1", SHOP.id()).image();
        engine.images.add(image);
        host.install(peer(), SHOP);
        Launches restarted = peer();
        restarted.databaseFiles(SHOP.id()).join();
        assertThat(paths()).containsOnly("/_ping", "/images/" + image + "/json");

        engine.images.remove(image);
        assertThatThrownBy(restarted.open(SHOP.id())::join)
                .hasMessageContaining("error starting container: error starting container: Error response from daemon:"
                        + " No such image");
        CompletableFuture<ChaincodeStream> stream = restarted.open(SHOP.id());
        try (TestShim chaincode = register(SHOP.id(), started(SHOP.id()))) {
            assertThat(stream.join().isOpen()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    1 | nowhere        | Error returned from build: 1; its output ends with:\\nmain.go:1: naïve error
    0 | /build         | docker image build failed: it went wrong
    0 | /images/create | Failed to pull hyperledger/fabric-ccenv:3.1: it went wrong; Go chaincode is built with hyperledger/fabric-ccenv:3.1 and runs on hyperledger/fabric-baseos:3.1, as on a peer of v3.1.5; to keep the images of v2.5, name them in chaincode.builder and chaincode.golang.runtime
    """)
    void aFailedBuildSaysWhyAndLeavesNeitherAPackageNorAContainer(int status, String failing, String reason) {
        engine.buildStatus = status;
        engine.output = "main.go:1: naïve error\n";
        engine.errors.put(failing, "it went wrong");
        Launches peer = peer();

        assertThatThrownBy(() -> host.install(peer, SHOP))
                .hasMessageContaining("could not build chaincode: docker build failed: docker image build failed")
                .hasMessageEndingWith(reason.translateEscapes());
        assertThat(host.packages.ids()).isEmpty();
        assertThat(engine.containers).isEmpty();
        assertThat(host.scratch).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource({"golang, a__b, breaks Docker's repository naming rules", "car, shop, Unknown chaincodeType: CAR"})
    void aPackageThatCannotBecomeAnImageIsRefused(String type, String label, String reason) {
        assertThatThrownBy(() -> host.install(peer(), source(type, label))).hasMessageContaining(reason);
    }

    @Test
    void aPeerWithNothingButServicesNeverCallsTheEngine() {
        Launches peer = peer();
        PackageId service = host.install(
                peer,
                new TestArchive()
                        .file("connection.json", "{\"address\": \"a:1\"}")
                        .asPackage("ccaas", "a"));
        peer.databaseFiles(service).join();
        peer.stop().join();

        assertThat(engine.calls).isEmpty();
    }

    @Test
    void aCrashedContainerStaysUntilTheNextProposalAndARunningOneIsRemovedWithThePeer() throws IOException {
        Launches peer = peer();
        PackageId id = host.install(peer, SHOP);
        CompletableFuture<ChaincodeStream> waiting = peer.open(id);
        StandInEngine.Container first = started(id);
        first.exit.complete(2);
        assertThatThrownBy(waiting::join)
                .hasMessageContaining("chaincode registration failed: container exited with 2");

        peer.keep(Set.of(id));
        StandInEngine.Container second = started(id, first);
        try (TestShim crashing = register(id, second)) {
            peer.open(id).join();
            second.exit.complete(2);
        }
        eventually(
                () -> assertThat(peer.status(id).failure()).endsWith("the next proposal starts the chaincode again"));
        eventually(() -> assertThat(paths())
                .filteredOn(path -> path.matches("/containers/.*/json"))
                .hasSize(2));
        assertThat(engine.containers).containsValue(second);

        CompletableFuture<ChaincodeStream> unused = peer.open(id);
        try (TestShim restarted = register(id, started(id, second))) {
            peer.open(id).join();
            peer.stop().join();
        }

        assertThat(engine.containers).isEmpty();
    }

    private Instance launch() throws IOException {
        return settings(endpoint, Optional.empty())
                .create(host.context(true))
                .build(SHOP)
                .join()
                .orElseThrow()
                .start();
    }

    @Test
    void theReportOfACrashSaysHowTheContainerEndedAndShowsTheStartOfALongTrace() throws IOException {
        Instance instance = launch();
        StandInEngine.Container container = started(SHOP.id());
        engine.output = "serving\n".repeat(30) + "fatal error: out of memory\n" + "\tframe\n".repeat(500) + "the end\n";
        container.oomKilled = true;
        container.exit.complete(137);

        instance.stopAfterFailure("it has disconnected").join();

        List<String> report = instance.lastOutput().lines().toList();
        assertThat(report.get(0)).contains("exited with status 137", "OOMKilled");
        assertThat(report.subList(1, report.size()))
                .startsWith("| fatal error: out of memory")
                .contains("| [462 more lines]")
                .endsWith("| the end")
                .hasSize(41);
    }

    @Test
    void aContainerThatOutlivesItsStreamIsStoppedAndStays() throws IOException {
        Instance instance = launch();

        instance.stopAfterFailure("it has disconnected").join();

        assertThat(started(SHOP.id()).exit).isDone();
        assertThat(instance.lastOutput()).contains("was still running", "| compiling");
    }

    @Test
    void anEngineThatRefusesHeadIsPingedWithGet() {
        engine.refusesHead = true;

        host.install(peer(), SHOP);

        assertThat(engine.calls).extracting(StandInEngine.Call::version).containsOnly("", "/v1.47");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp://", "http://"})
    void theEngineMayBeReachedOverTcpAndIsSpokenToInAVersionThatBothKnow(String scheme) throws IOException {
        engine.version = "1.99";
        String address = engine.listen(new ServerSocket(0, 10, InetAddress.getLoopbackAddress()));

        host.install(peer(scheme + address, Optional.empty()), SHOP);

        assertThat(engine.calls).extracting(StandInEngine.Call::version).containsOnly("", "/v1.52");
    }

    @Test
    void withTlsTheEngineAndThePeerCheckEachOther() throws IOException, GeneralSecurityException {
        CertificateAuthority ca = CertificateAuthority.root(
                "lab", "ca", SubjectTemplate.defaults(), Validity.startingNow(Instant.now()), new Random(1));
        IssuedCertificate both = ca.issueTls("engine", List.of("localhost", "docker_engine"));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                new KeyManager[] {
                    TlsCredentials.ofPem(both.pem(), both.keyPem()).keyManager()
                },
                new TrustManager[] {TlsTrust.manager(List.of(ca.own().certificate()))},
                null);
        SSLServerSocket server = (SSLServerSocket)
                context.getServerSocketFactory().createServerSocket(0, 10, InetAddress.getLoopbackAddress());
        server.setNeedClientAuth(true);
        String address = engine.listen(server);
        Optional<DockerSettings.Tls> files = Optional.of(new DockerSettings.Tls(
                file("ca", ca.own().pem()), file("crt", both.pem()), file("key", both.keyPem())));
        engine.images.add(Names.of("lab", "peer2.org1", SHOP.id()).image());

        assertThatThrownBy(() -> host.install(peer("tcp://" + address.replace("localhost", "127.0.0.1"), files), SHOP))
                .hasMessageContainingAll("cannot reach the Docker engine at", "docker_engine, not 127.0.0.1");
        assertThat(engine.calls).isEmpty();
        assertThat(host.install(peer("tcp://" + address, files), SHOP)).isIn(host.packages.ids());
        try (Socket connected = new Socket(server.getInetAddress(), server.getLocalPort())) {
            assertThat(EngineSocket.secure(connected, new Endpoint("docker_engine", server.getLocalPort()), files.get())
                            .getSession()
                            .isValid())
                    .isTrue();
        }
    }

    @Test
    void withoutACaFileTheCasOfTheSystemAreTrusted() throws IOException, GeneralSecurityException {
        IssuedCertificate ca = CertificateAuthority.root(
                        "lab", "ca", SubjectTemplate.defaults(), Validity.startingNow(Instant.now()), new Random(1))
                .own();
        String bundle = file("bundle", ca.pem()).orElseThrow().toString();

        assertThat(SystemCas.of(Map.of("SSL_CERT_FILE", bundle), "a CA file")).containsExactly(ca.certificate());
    }

    private Optional<Path> file(String name, ByteString content) throws IOException {
        return Optional.of(Files.write(directory.resolve(name), content.toByteArray()));
    }

    @Test
    void anEngineThatIsAwayIsNamed() {
        assertThatThrownBy(() -> host.install(peer(endpoint + ".absent", Optional.empty()), SHOP))
                .hasMessageContaining("docker image inspection failed: cannot reach the Docker engine at " + endpoint);
    }

    @Test
    void anEngineThatHangsFailsTheInstallationInTimeDelaysNothingElseAndIsLeftAtAStop() throws IOException {
        ChaincodePackage other = source("node", "other");
        Launches peer = peer();
        host.install(peer, other);
        engine.hangsAt = "/build2/wait";
        host.installTimeout = Duration.ofMillis(100);

        assertThatThrownBy(() -> host.install(peer, SHOP))
                .hasMessageContaining("has not finished within chaincode.installTimeout");
        eventually(() -> assertThat(paths()).contains("/containers/build2/wait"));
        CompletableFuture<ChaincodeStream> stream = peer.open(other.id());
        try (TestShim chaincode = register(other.id(), started(other.id()))) {
            assertThat(stream.join().isOpen()).isTrue();
        }

        host.builds.stop().join();
        assertThat(engine.containers).doesNotContainKey("build2");
    }
}
