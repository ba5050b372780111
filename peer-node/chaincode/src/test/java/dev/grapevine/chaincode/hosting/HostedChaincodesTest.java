package dev.grapevine.chaincode.hosting;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.OfflineEndorser;
import dev.grapevine.chaincode.TestArchive;
import dev.grapevine.chaincode.TestHost;
import dev.grapevine.chaincode.TestShim;
import dev.grapevine.chaincode.builder.ExternalBuilder;
import dev.grapevine.chaincode.builder.ScriptedBuilders;
import dev.grapevine.chaincode.conversation.Invocation;
import dev.grapevine.chaincode.definition.ChaincodeCollections.OwnCollection;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.endorse.EndorserMetrics;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.proposal.JoinedChannels;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.chaincode.server.ServerSettings;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.query.Documents;
import dev.grapevine.ledger.query.IndexCatalog;
import dev.grapevine.ledger.simulator.DocumentState;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.admin.ChaincodeStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.lifecycle.InstallChaincodeArgs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From proposals to processes: a peer's chaincodes with real threads and sockets, on a channel in memory. */
@Tag("system")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HostedChaincodesTest {
    private static final ChaincodePackage SHOP = new TestArchive().asPackage("golang", "shop");

    private final OfflineEndorser channel = new OfflineEndorser(1 << 20);
    private final Path storage;
    private final TestHost host;
    private final ScriptedBuilders builders;
    private volatile List<String> announced = List.of();
    private HostedChaincodes peer;

    HostedChaincodesTest(@TempDir Path directory) throws IOException {
        storage = directory.resolve("data");
        host = new TestHost(storage);
        builders = new ScriptedBuilders(directory);
    }

    @AfterEach
    void stop() {
        if (peer != null) {
            peer.close();
        }
        host.close();
    }

    private void start(ServerSettings server, boolean tls, ExternalBuilder... configured) throws IOException {
        create(server, tls, configured);
        peer.begin();
    }

    private void create(ServerSettings server, boolean tls, ExternalBuilder... configured) throws IOException {
        peer = new HostedChaincodes(
                new ChaincodeHost(
                        ModelledCrypto.identity(new MspId("Org1MSP"), "peer0"),
                        storage,
                        tls,
                        new LaunchSettings(Duration.ofMinutes(1), server, List.of(configured), List.of()),
                        new Invocation.Limits(100, new OwnCollection("Org1MSP", 0, 0)),
                        new ChaincodeHost.Timeouts(Duration.ofMinutes(1), Duration.ofMinutes(1)),
                        new ChaincodeHost.Threads(host.loop, host.threads, host.threads, host.network()),
                        Meters.NONE,
                        new EndorserMetrics(Meters.NONE),
                        (name, sets) -> CompletableFuture.completedFuture(null),
                        (name, chaincodes) -> announced =
                                chaincodes.stream().map(Chaincode::getName).toList()),
                JoinedChannels.of(List.of(channel)),
                channel);
    }

    private CompletableFuture<Response> call(String chaincode, ByteString... arguments) {
        return peer.process(UnpackedProposal.unpack(OfflineEndorser.proposal(chaincode, arguments)), Purpose.EVALUATION)
                .thenApply(ProposalResponse::getResponse);
    }

    private CompletableFuture<Response> install(ChaincodePackage source) {
        return call(
                "_lifecycle",
                ByteString.copyFromUtf8("InstallChaincode"),
                InstallChaincodeArgs.newBuilder()
                        .setChaincodeInstallPackage(source.file())
                        .build()
                        .toByteString());
    }

    private ChaincodeStatus status() {
        return peer.statuses(HandmadeChannel.NAME).get(0);
    }

    @Test
    void aCommittedChaincodeIsLaunchedWithoutAProposalAndNothingOutlivesThePeer() throws IOException {
        channel.commit("shop", "escc", SHOP.id());
        String build = "grep -q slow \"$2/metadata.json\" || exit 0; echo $$ >>\"$NOTES/pids\"; exec sleep 600";
        start(TestHost.ANY_PORT, true, builders.add("mine", "detect", "", "build", build, "run", ScriptedBuilders.RUN));
        CompletableFuture<Response> slow = install(new TestArchive().asPackage("golang", "slow"));
        builders.note("pids");

        assertThat(install(SHOP).join().getStatus()).isEqualTo(200);
        builders.note("launch-1");
        assertThat(status().getPhase()).isEqualTo("launching");
        try (TestShim chaincode = builders.register(1)) {
            assertThat(call("shop").join().getMessage()).isEqualTo(SHOP.id().text());
            assertThat(status().getPhase()).isEqualTo("running");
            assertThat(announced).containsExactly("shop", "_lifecycle");
            assertThat(builders.alive()).hasSize(2);

            peer.close();

            assertThat(builders.alive()).isEmpty();
            assertThat(storage.resolve("externalbuilder/scratch")).doesNotExist();
            assertThat(chaincode.end()).contains("this peer is stopping");
            assertThat(slow.join().getMessage()).endsWith("this peer is stopping");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aDaemonThatABuildHasStartedServesOtherBuildsUntilThePeerStops() throws IOException {
        start(TestHost.ANY_PORT, true, builders.add("mine", "detect", "", "build", ScriptedBuilders.ORPHAN));

        assertThat(install(SHOP).join().getStatus()).isEqualTo(200);
        assertThat(builders.alive()).hasSize(1);

        peer.close();
        assertThat(builders.alive()).isEmpty();
    }

    @Test
    void theIndexesOfAnEarlierVersionComeFromItsReleaseIfABuilderHasBuiltIt() throws IOException {
        ChaincodePackage unbuilt = withIndex("unbuilt");
        ChaincodePackage built = withIndex("built");
        List.of(unbuilt, built, SHOP).forEach(host.packages::add);
        channel.commit("shop", "escc", unbuilt.id(), 1);
        channel.commit("shop", "escc", built.id(), 2);
        channel.commit("shop", "escc", SHOP.id(), 3);
        Path kept =
                storage.resolve("externalbuilder/builds/" + built.id().text().replace(':', '-'));
        Files.createDirectories(kept.resolve("bld"));
        Files.writeString(kept.resolve("build-info.json"), "{\"builder_name\":\"gone\"}");
        Files.writeString(
                Files.createDirectories(kept.resolve("release/statedb/couchdb/indexes"))
                        .resolve("index.json"),
                index("released"));
        IndexCatalog catalog = new IndexCatalog(Map.of(), () -> {});
        channel.documents = Optional.of(new OnlyCatalog(catalog, JsonLibrary.FIRST));

        start(TestHost.ANY_PORT, true, builders.running(ScriptedBuilders.RUN));

        eventually(() -> assertThat(catalog.of("shop").sequence()).isEqualTo(3));
        assertThat(catalog.of("shop").indexes())
                .map(index -> index.definition().names().get(1))
                .containsExactly("unbuilt", "released");
        assertThat(builders.calls()).as("the builds").containsOnlyOnce("plain build");
    }

    @ParameterizedTest
    @CsvSource({"FIRST, 2", "SECOND, 1"})
    void theSecondJsonLibrarySkipsADefinitionThatRepeatsAName(JsonLibrary library, int indexes) throws IOException {
        ChaincodePackage source = new TestArchive()
                .file("META-INF/statedb/couchdb/indexes/once.json", index("once"))
                .file("META-INF/statedb/couchdb/indexes/twice.json", index("twice\", \"name\": \"again"))
                .asPackage("golang", "indexed");
        List.of(source, SHOP).forEach(host.packages::add);
        channel.commit("shop", "escc", source.id(), 1);
        channel.commit("shop", "escc", SHOP.id(), 2);
        IndexCatalog catalog = new IndexCatalog(Map.of(), () -> {});
        channel.documents = Optional.of(new OnlyCatalog(catalog, library));

        start(TestHost.ANY_PORT, true, builders.running(ScriptedBuilders.RUN));

        eventually(() -> assertThat(catalog.of("shop").indexes()).hasSize(indexes));
    }

    private static ChaincodePackage withIndex(String name) {
        return new TestArchive()
                .file("META-INF/statedb/couchdb/indexes/index.json", index(name))
                .asPackage("golang", name);
    }

    private static String index(String name) {
        return "{\"index\": {\"fields\": [\"owner\"]}, \"name\": \"%s\"}".formatted(name);
    }

    /** The documents of a channel in which no query runs. */
    private record OnlyCatalog(IndexCatalog catalog, JsonLibrary library) implements DocumentState {
        @Override
        public Documents in(Space space) {
            throw new UnsupportedOperationException();
        }

        @Override
        public ByteString readByKey(Space space, ByteString key, StateEntry entry) {
            return entry.value();
        }

        @Override
        public int batchSize() {
            return 1;
        }
    }

    @Test
    void nothingIsBuiltOrLaunchedWhileThePeerStarts() throws IOException {
        host.packages.add(SHOP);
        channel.commit("shop", "escc", SHOP.id());
        channel.documents = Optional.of(new OnlyCatalog(new IndexCatalog(Map.of(), () -> {}), JsonLibrary.FIRST));
        create(TestHost.ANY_PORT, true, builders.running(ScriptedBuilders.RUN));

        peer.review();
        eventually(() -> assertThat(announced).contains("shop"));
        // Reviews run in turn, so the first has ended when this one announces its chaincode.
        channel.commit("second", "escc", SHOP.id());
        peer.review();
        eventually(() -> assertThat(announced).contains("second"));
        CompletableFuture.runAsync(() -> {}, host.loop::execute).join();
        assertThat(status().getPhase()).isEqualTo("stopped");

        peer.begin();
        assertThat(builders.note("launch-1")).contains(SHOP.id().text());
    }

    @Test
    void aPeerThatMayLaunchNothingSaysSoAndDoesNotAnnounceAGoPeersPackage() throws IOException {
        host.packages.add(SHOP);
        channel.commit("shop", "escc", SHOP.id());
        Path left = Files.createDirectories(storage.resolve("externalbuilder/scratch/run1"));

        start(LaunchSettings.servicesOnly().server(), true);

        assertThat(left).as("what a killed peer has left").doesNotExist();
        assertThat(call("shop").join().getMessage()).contains("error building chaincode", "docker build is disabled");
        assertThat(status().getFault()).contains("no external builder accepts packages of type 'golang'");
        peer.review();
        eventually(() -> assertThat(announced).containsExactly("_lifecycle"));
    }

    @Test
    void aPeerWithNothingButServicesLeavesThePortForChaincodeToOthers() throws IOException {
        int port = Ports.free();
        ChaincodePackage service = new TestArchive()
                .file("connection.json", "{\"address\": \"127.0.0.1:" + Ports.free() + "\"}")
                .asPackage("ccaas", "shop");
        channel.commit("shop", "escc", service.id());
        start(
                new ServerSettings("localhost", "127.0.0.1:" + port, "", false),
                true,
                builders.add("no", "detect", "exit 1"));

        assertThat(install(service).join().getStatus()).isEqualTo(200);
        assertThat(call("shop").join().getMessage()).contains("connection to " + service.id() + " failed");
        assertThat(call("shop").join().getStatus()).isEqualTo(500);
        assertThat(builders.calls())
                .as("a service that is down is not detected again")
                .containsExactly("no detect");

        new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
    }

    @Test
    void inDevModeAChaincodeWithoutAPackageIsServedWheneverItsDeveloperRunsIt() throws IOException {
        Endpoint address = new Endpoint("127.0.0.1", Ports.free());
        channel.commit("shop", "escc", new PackageId("never:installed"));
        start(new ServerSettings("localhost", address.toString(), "", true), false);

        for (int run = 0; run < 2; run++) {
            try (TestShim chaincode = new TestShim("shop:1", address, Optional.empty())) {
                eventually(() -> assertThat(status().getConnected()).isTrue());
                assertThat(call("shop").join().getMessage()).isEqualTo("shop:1");
            }
            eventually(() -> assertThat(status().getConnected()).isFalse());
            assertThat(call("shop").join().getMessage())
                    .contains("the chaincode is not running", "CORE_CHAINCODE_ID_NAME=shop:1", address.toString());
        }
        assertThat(announced).contains("shop");
    }

    @Test
    void devModeWithTlsIsRefusedAtStart() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> start(new ServerSettings("localhost", "127.0.0.1:0", "", true), true))
                .withMessageContaining("dev mode needs peer.tls.enabled: false");
    }
}
