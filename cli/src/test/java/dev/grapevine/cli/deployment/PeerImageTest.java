package dev.grapevine.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.migration.takeover.GoBlockFile;
import dev.grapevine.proto.RecordedNetwork;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts the image of {@code config/package peer-image} in the ways of four deployment tools. The property {@code peer.image} names its archive.
 * The property {@code peer.configs} may name a directory with the tools' own files, such as {@code fabric-operator.yaml}, which then replace the
 * imitations here.
 */
@Tag("system")
@EnabledIfSystemProperty(named = "peer.image", matches = ".+")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class PeerImageTest {
    private static final String STARTED = "Started peer with ID=[peer0.org1.lab]";
    private static final String HEALTH = "://" + Container.ADDRESS + ":9443/healthz";

    private static Container.Image image;

    @TempDir
    private Path folder;

    private final List<Container> containers = new ArrayList<>();
    private Path own;
    private Path volume;

    @BeforeAll
    static void unpack(@TempDir Path directory) throws Exception {
        image = Container.Image.unpack(Path.of(System.getProperty("peer.image")), directory);
    }

    /** JUnit would warn about every absolute link in the image. */
    @AfterAll
    static void removeImage() throws Exception {
        Container.output("rm", "-r", "--one-file-system", image.root().toString());
    }

    @BeforeEach
    void prepare() throws IOException {
        RecordedNetwork.unpack("go-peer/crypto.zip", folder);
        own = folder.resolve("crypto/peerOrganizations/org1.lab/peers/peer0.org1.lab");
        volume = Files.createDirectory(folder.resolve("volume"));
    }

    @AfterEach
    void remove() {
        containers.forEach(Container::close);
    }

    private Container container() throws IOException {
        Container container = new Container(image, Files.createTempDirectory(folder, "container"));
        containers.add(container);
        return container.variables("""
            CORE_PEER_ID=peer0.org1.lab
            CORE_PEER_ADDRESS=peer0.org1.lab:7051
            CORE_PEER_GOSSIP_EXTERNALENDPOINT=peer0.org1.lab:7051
            CORE_PEER_LOCALMSPID=Org1MSP
            CORE_PEER_TLS_ENABLED=true
            CORE_OPERATIONS_LISTENADDRESS=0.0.0.0:9443
            CORE_METRICS_PROVIDER=prometheus
            """);
    }

    /** A container that relies on the image's {@code core.yaml}, with the identity mounted beside it. */
    private Container plain() throws IOException {
        return container()
                .mount(own.resolve("msp"), "/etc/hyperledger/fabric/msp")
                .mount(own.resolve("tls"), "/etc/hyperledger/fabric/tls");
    }

    private static String coreYaml(String tool, Map<String, String> edits) throws IOException {
        Path original = Path.of(System.getProperty("peer.configs", "/nowhere"), tool + ".yaml");
        if (Files.exists(original)) {
            return Files.readString(original);
        }
        String text = Files.readString(image.root().resolve("etc/hyperledger/fabric/core.yaml"));
        for (Map.Entry<String, String> edit : edits.entrySet()) {
            assertThat(text).contains(edit.getKey());
            text = text.replace(edit.getKey(), edit.getValue());
        }
        return text;
    }

    /** Lays files out as Kubernetes does in the volume of a Secret or a ConfigMap. */
    private Path projected(Map<String, String> files) throws IOException {
        Path mounted = Files.createDirectory(
                Files.createTempDirectory(folder, "secret").resolve("volume"));
        Path version = Files.createDirectory(mounted.resolve("..1"));
        Files.createSymbolicLink(mounted.resolve("..data"), version.getFileName());
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(version.resolve(file.getKey()), file.getValue());
            Files.createSymbolicLink(mounted.resolve(file.getKey()), Path.of("..data", file.getKey()));
        }
        return mounted;
    }

    private Path secret(String name, String source) throws IOException {
        return projected(Map.of(name, text(source)));
    }

    /** Reads one of the peer's files, or the only file in one of its directories. */
    private String text(String source) throws IOException {
        try (Stream<Path> files = Files.walk(own.resolve(source))) {
            return Files.readString(
                    files.filter(Files::isRegularFile).findFirst().orElseThrow());
        }
    }

    @Test
    void printsOneVersionOfFabricForAnyUser() throws Exception {
        Container container = container()
                .user(12345)
                .start("sh", "-c", "peer version | sed -ne 's/^ Version: //p'; echo $FABRIC_VER");

        assertThat(container.exitStatus()).isZero();
        assertThat(container.log()).isEqualTo("v3.1.6\nv3.1.6\n");
    }

    @Test
    void runsItsOwnCommandAndConfigurationAsAnyUserWithAQuarterOfTheMemoryAsHeap() throws Exception {
        Container container = plain().user(12345)
                .memory(1L << 30)
                .variables("GRAPEVINE_JAVA_OPTS=-Xlog:gc+init")
                .start();

        container.await(STARTED);
        assertThat(container.log()).contains("Heap Max Capacity: 256M");
        assertThat(container.stop()).isZero();
    }

    @Test
    void loadsItsClassesFromTheCdsArchiveAsAnyUser() throws Exception {
        Container container =
                plain().user(12345).variables(ImageChecks.CLASS_LOG).start();

        container.await(STARTED);
        ImageChecks.assertUsedTheArchive(container.log());
    }

    @Test
    void runsQuietlyWithoutAUsableCdsArchive() throws Exception {
        for (String spoiler : ImageChecks.SPOILERS) {
            Container container = container().prepare(spoiler).start("grapevine", "--version");

            assertThat(container.exitStatus()).as(spoiler).isZero();
            assertThat(container.log()).as(spoiler).matches("grapevine \\S+\n");
        }
    }

    @Test
    void hasNoNativeLibrariesOfOtherPlatforms() throws Exception {
        ImageChecks.assertHasOnlyItsOwnNativeLibraries(image);
    }

    @Test
    void startsAsInTheTestNetwork() throws Exception {
        Container container = container()
                .mount(own, "/etc/hyperledger/fabric")
                .mount(projected(Map.of("core.yaml", coreYaml("test-network", Map.of()))), "/etc/hyperledger/peercfg")
                .mount(volume, "/var/hyperledger/production")
                .in("/root")
                .variables("""
                    FABRIC_CFG_PATH=/etc/hyperledger/peercfg
                    FABRIC_LOGGING_SPEC=INFO
                    CORE_PEER_MSPCONFIGPATH=/etc/hyperledger/fabric/msp
                    CORE_PEER_TLS_CERT_FILE=/etc/hyperledger/fabric/tls/server.crt
                    CORE_PEER_TLS_KEY_FILE=/etc/hyperledger/fabric/tls/server.key
                    CORE_PEER_TLS_ROOTCERT_FILE=/etc/hyperledger/fabric/tls/ca.crt
                    CORE_PEER_PROFILE_ENABLED=false
                    CORE_PEER_CHAINCODEADDRESS=peer0.org1.lab:7052
                    CORE_PEER_CHAINCODELISTENADDRESS=0.0.0.0:7052
                    CORE_PEER_GOSSIP_BOOTSTRAP=peer0.org1.lab:7051
                    CORE_OPERATIONS_LISTENADDRESS=peer0.org1.lab:9443
                    CORE_CHAINCODE_EXECUTETIMEOUT=300s
                    CORE_VM_ENDPOINT=unix:///host/var/run/docker.sock
                    CORE_VM_DOCKER_HOSTCONFIG_NETWORKMODE=fabric_test
                    CHAINCODE_AS_A_SERVICE_BUILDER_CONFIG={"peername":"peer0org1"}
                    """)
                .start("peer", "node", "start");

        container.await(STARTED);
        assertThat(container.probe("http" + HEALTH)).isEqualTo(200);
        assertThat(container.stop()).isZero();
        assertThat(container.log()).doesNotContain("WARN", "ERROR");
    }

    @Test
    void startsAsInFablosDevMode() throws Exception {
        Container container = container()
                .mount(own.resolve("msp"), "/etc/hyperledger/fabric/peer/msp")
                .mount(own.resolve("../../users"), "/etc/hyperledger/fabric/peer/msp/users")
                .in("/etc/hyperledger/fabric/peer")
                .variables("""
                    CORE_PEER_TLS_ENABLED=false
                    CORE_PEER_MSPCONFIGPATH=/etc/hyperledger/fabric/peer/msp
                    CORE_PEER_LISTENADDRESS=peer0.org1.lab:7051
                    CORE_PEER_GOSSIP_ENDPOINT=peer0.org1.lab:7051
                    CORE_PEER_GOSSIP_BOOTSTRAP="peer0.org1.lab:7051"
                    CORE_PEER_CHAINCODELISTENADDRESS=peer0.org1.lab:7050
                    CORE_PEER_GATEWAY_ENABLED=true
                    CORE_CHAINCODE_LOGGING_SHIM=info
                    CORE_LEDGER_STATE_STATEDATABASE=CouchDB
                    CORE_LEDGER_STATE_COUCHDBCONFIG_COUCHDBADDRESS=couchdb.peer0.org1.lab:5984
                    CORE_VM_ENDPOINT=unix:///host/var/run/docker.sock
                    CORE_VM_DOCKER_ATTACHSTDOUT=true
                    """)
                .start("peer", "node", "start", "--peer-chaincodedev=true");

        container.await(STARTED);
        assertThat(container.probe("http" + HEALTH)).isEqualTo(200);
        assertThat(container.stop()).isZero();
    }

    @Test
    void startsInAShellAsUnderBevelsOperator() throws Exception {
        Container container = container()
                .mount(volume, "/var/hyperledger")
                .mount(projected(Map.of("core.yaml", coreYaml("bevel", Map.of()))), "/var/hyperledger/fabric_cfg")
                .mount(secret("cert.pem", "msp/signcerts"), "/var/hyperledger/msp/signcerts")
                .mount(secret("key.pem", "msp/keystore"), "/var/hyperledger/msp/keystore")
                .mount(secret("ca.org1.lab-cert.pem", "msp/cacerts"), "/var/hyperledger/msp/cacerts")
                .mount(secret("cacert.pem", "tls/ca.crt"), "/var/hyperledger/msp/tlscacerts")
                .mount(own.resolve("msp/config.yaml"), "/var/hyperledger/msp/config.yaml")
                .mount(secret("cacert.pem", "tls/ca.crt"), "/var/hyperledger/tls/cert")
                .mount(
                        projected(Map.of("tls.crt", text("tls/server.crt"), "tls.key", text("tls/server.key"))),
                        "/var/hyperledger/tls/pair")
                .variables("""
                    FABRIC_CFG_PATH=/var/hyperledger/fabric_cfg
                    CORE_PEER_MSPCONFIGPATH=/var/hyperledger/msp
                    CORE_PEER_ADDRESSAUTODETECT=true
                    CORE_PEER_GOSSIP_BOOTSTRAP=
                    CORE_PEER_GOSSIP_ENDPOINT=
                    CORE_PEER_TLS_CERT_FILE=/var/hyperledger/tls/pair/tls.crt
                    CORE_PEER_TLS_KEY_FILE=/var/hyperledger/tls/pair/tls.key
                    CORE_PEER_TLS_ROOTCERT_FILE=/var/hyperledger/tls/cert/cacert.pem
                    CORE_PEER_TLS_CLIENTAUTHREQUIRED=false
                    CORE_PEER_TLS_CLIENTROOTCAS_FILES=/var/hyperledger/tls/cert/*
                    CORE_PEER_TLS_CLIENTCERT_FILE=/var/hyperledger/tls/pair/tls.crt
                    CORE_PEER_TLS_CLIENTKEY_FILE=/var/hyperledger/tls/pair/tls.key
                    CORE_PEER_EVENTS_ADDRESS=0.0.0.0:7053
                    CORE_PEER_COMMITTER_ENABLED=true
                    CORE_PEER_DISCOVERY_PERIOD=60s
                    CORE_PEER_PROFILE_ENABLED=true
                    CORE_LOGGING_LEDGER=info
                    CORE_LEDGER_STATE_COUCHDBCONFIG_USERNAME=
                    """)
                .start("/bin/sh", "-c", """
                    set -e
                    mkdir -p /tmp/copy && cp /etc/hyperledger/fabric/core.yaml /tmp/copy && ls /tmp/copy | cut -c1
                    sleep 0
                    peer node start
                    """);

        container.await(STARTED);
        assertThat(container.probe("http" + HEALTH)).isEqualTo(200);
    }

    private Container ofFabricOperator() throws IOException {
        String coreYaml = coreYaml(
                "fabric-operator",
                Map.of(
                        "minInterval: 60s", "minInterval: 25s",
                        " interval: 60s", " interval: 30s",
                        "  externalBuilders:\n",
                                "  externalBuilders:\n    - {name: k8s_builder, path: /opt/hyperledger/k8s_builder}\n"));
        Map<String, String> config = Map.of("core.yaml", coreYaml, "config.yaml", text("msp/config.yaml"));
        return container()
                .user(7051)
                .memory(400_000_000)
                .mount(volume, "/data")
                .mount(projected(config), "/certs")
                .mount(projected(config), "/certs/msp")
                .mount(secret("ca.org1.lab-cert.pem", "msp/cacerts"), "/certs/msp/cacerts")
                .mount(secret("cert.pem", "msp/signcerts"), "/certs/msp/signcerts")
                .mount(secret("key.pem", "msp/keystore"), "/certs/msp/keystore")
                .mount(secret("cacert-0.pem", "tls/ca.crt"), "/certs/msp/tlscacerts")
                .mount(secret("cert.pem", "tls/server.crt"), "/certs/tls/signcerts")
                .mount(secret("key.pem", "tls/server.key"), "/certs/tls/keystore")
                .variables("""
                    FABRIC_CFG_PATH=/certs
                    CORE_PEER_MSPCONFIGPATH=/certs/msp
                    CORE_PEER_FILESYSTEMPATH=/data/peer/
                    CORE_LEDGER_SNAPSHOTS_ROOTDIR=/data/peer/ledgersData/snapshots/
                    CORE_PEER_CHAINCODELISTENADDRESS=0.0.0.0:7052
                    CORE_PEER_TLS_CERT_FILE=/certs/tls/signcerts/cert.pem
                    CORE_PEER_TLS_KEY_FILE=/certs/tls/keystore/key.pem
                    CORE_PEER_TLS_ROOTCERT_FILE=/certs/msp/tlscacerts/cacert-0.pem
                    CORE_OPERATIONS_TLS_ENABLED=true
                    CORE_OPERATIONS_TLS_CERT_FILE=/certs/tls/signcerts/cert.pem
                    CORE_OPERATIONS_TLS_KEY_FILE=/certs/tls/keystore/key.pem
                    CORE_OPERATIONS_TLS_CLIENTROOTCAS_FILES=/certs/msp/tlscacerts/cacert-0.pem
                    """);
    }

    @Test
    void takesOverAndStartsABuilderAsUnderFabricOperator() throws Exception {
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", volume.resolve("peer"));
        // Without its kept builds, the peer has to ask the builder.
        Files.move(volume.resolve("peer/externalbuilder"), folder.resolve("aside"));
        Path bin = Files.createDirectories(folder.resolve("builder/bin"));
        Files.setPosixFilePermissions(
                Files.writeString(bin.resolve("detect"), "#!/usr/bin/env bash\nid -u >/data/asked\nexit 1\n"),
                PosixFilePermissions.fromString("rwxr-xr-x"));

        Container doctor = ofFabricOperator().start("grapevine", "doctor");
        assertThat(doctor.exitStatus()).isOne();
        assertThat(doctor.log()).contains("/data/peer is not writable");

        Container.output("chown", "-R", "7051:7051", volume.toString());
        Container container = ofFabricOperator()
                .mount(bin.getParent(), "/opt/hyperledger/k8s_builder")
                .in("/data")
                .start();
        container.await("Private data takeover finished: channel=lab");
        while (Files.notExists(volume.resolve("asked"))) {
            container.keepsRunning();
        }
        assertThat(container.probe("https" + HEALTH)).isEqualTo(200);
        assertThat(container.stop()).isZero();
        assertThat(volume.toFile().list()).containsExactlyInAnyOrder("peer", "asked");
    }

    @Test
    void passesEveryProbeWhileItTakesOverALongChain() throws Exception {
        GoBlockFile chain = new GoBlockFile(volume, "handmade", new HandmadeChannel().genesis());
        List<Envelope> filler = List.of(Envelope.newBuilder()
                .setPayload(ByteString.copyFrom(new byte[1 << 20]))
                .build());
        ByteString codes = ByteString.copyFrom(new byte[] {TxValidationCode.BAD_PAYLOAD_VALUE});
        for (int block = 0; block < 2500; block++) {
            chain.append(chain.next(filler), codes, ByteString.EMPTY);
        }
        Container container = plain().mount(volume, "/var/hyperledger/production");

        // A fast machine would finish the takeover before the endpoint is due.
        Closeable hold = holdReaders(volume.resolve("ledgersData/chains/chains/handmade/blockfile_000001"));
        try (hold) {
            long begun = System.nanoTime();
            container.start();
            int status;
            do {
                container.keepsRunning();
                status = container.probe("http" + HEALTH);
                assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(15));
            } while (status == 0);
            assertThat(status).isEqualTo(200);
            assertThat(container.log()).doesNotContain(STARTED);
        }
        while (!container.log().contains("Private data takeover finished")) {
            assertThat(container.probe("http" + HEALTH)).isEqualTo(200);
            container.keepsRunning();
        }
    }

    /** Creates a named pipe, whose readers wait until the result is closed. An empty file then takes its place. */
    private Closeable holdReaders(Path file) throws IOException, InterruptedException {
        assertThat(Container.output("mkfifo", file.toString())).isEmpty();
        RandomAccessFile pipe = new RandomAccessFile(file.toFile(), "rw");
        return () -> {
            try (pipe) {
                Files.move(Files.createFile(folder.resolve("empty")), file, StandardCopyOption.ATOMIC_MOVE);
            }
        };
    }
}
