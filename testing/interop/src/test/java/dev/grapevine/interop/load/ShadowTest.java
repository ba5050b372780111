package dev.grapevine.interop.load;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.cli.client.SnapshotClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.generate.ConfigEdits;
import dev.grapevine.interop.chaincode.SampleChaincode;
import dev.grapevine.interop.lab.ChannelAdministration;
import dev.grapevine.interop.lab.CouchDb;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.Figures;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.GoRelease;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.Organisation;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.node.Await;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Two shadows follow a Go peer, one through its directory and one through its Deliver service. The Go peer has CouchDB with Fabric v3, and
 * LevelDB with v2.5. {@code -Dinterop.transactions} sets the length of the chain that a takeover adopts.
 */
@FabricScenario
class ShadowTest {
    private static final Duration SOON = Duration.ofMinutes(5);
    private static final int TRANSACTIONS = Integer.getInteger("interop.transactions", 2000);

    private final List<Process> started = new ArrayList<>();

    @AfterEach
    void killShadows() {
        started.forEach(Process::destroyForcibly);
    }

    @Test
    void shadowsFindNoDifferenceThroughRestartsOfBothSides() throws Exception {
        try (FabricNetwork network = FabricNetwork.start("shadow", RandomTransactions.NETWORK);
                CouchDb couchDb =
                        network.isFabric3() && CouchDb.release().isPresent() ? new CouchDb(network.folder()) : null;
                Connection connection =
                        network.ordering().connect(network.ordering().entrance());
                OrdererClient orderer = new OrdererClient(connection)) {
            GoPeer goPeer = network.peer0();
            Map<String, String> settings = couchDb == null ? Map.of() : couchDb.variables();
            goPeer.wipe();
            goPeer.start(settings);
            Organisation org2 = network.peer0OfOrg2().organisation();
            Map<String, List<String>> sources = Map.of(
                    "files", List.of("--peer-dir=" + data(network)),
                    "deliver",
                            List.of(
                                    "--peer=" + goPeer.address(),
                                    "--peer-snapshots=" + data(network).resolve("snapshots"),
                                    "-c",
                                    FabricNetwork.CHANNEL,
                                    "--state-database=" + (couchDb == null ? "leveldb" : "couchdb"),
                                    "--msp-dir=" + org2.user("User1").resolve("msp"),
                                    "--msp-id=" + org2.mspId().name(),
                                    "--tls-ca=" + goPeer.organisation().tlsAuthority()));
            FollowedChannel channel = new FollowedChannel(
                    network.peer0OfOrg2(), List.of(), network.folder().resolve("different"));
            RandomTransactions load = new RandomTransactions(Members.of(network), channel.state(), Seed.of("shadow"));
            if (couchDb != null) {
                load.keepToUsualKeys();
            }
            load.definitions().forEach(orderer::submit);
            FabricNetwork.awaitHeight(SOON, 2, List.of(goPeer, network.peer0OfOrg2()));
            Runnable round = () -> {
                channel.follow();
                long height = channel.height();
                Stream.generate(load::next).limit(20).forEach(orderer::submit);
                FabricNetwork.awaitHeight(SOON, height + 1, List.of(network.peer0OfOrg2()));
            };

            for (int restart = 0; restart < 2; restart++) {
                started.forEach(Process::destroyForcibly);
                started.clear();
                sources.forEach((name, source) -> start(network, name, source));
                loadUntilFollowed(network, round, sources.keySet());
                goPeer.kill();
                round.run();
                goPeer.start(settings);
                loadUntilFollowed(network, round, sources.keySet());
            }
            long block = network.peer0OfOrg2().height() + 3;
            Path snapshot = requestSnapshot(network, goPeer, block);
            Path ofOrg2 = requestSnapshot(network, network.peer0OfOrg2(), block);
            Await.until(SOON, "both Go peers have a snapshot", () -> {
                round.run();
                return Files.isDirectory(snapshot) && Files.isDirectory(ofOrg2);
            });
            orderer.finish();
            for (String name : sources.keySet()) {
                Await.until(
                        SOON,
                        "the shadow of " + name + " has compared the snapshot",
                        () -> state(network, name).path("compared").asBoolean());
                assertThat(state(network, name).path("differences")).isEmpty();
                assertThat(state(network, name).path("block").asLong()).isEqualTo(block);
                assertThat(state(network, name).path("keys").asLong()).isGreaterThan(10);
                Figures.note(
                        "state of the shadow of " + name, state(network, name).toString());
                // A shadow that is stopped before it has seen the end of the chain exits with 1.
                Await.until(
                        SOON,
                        "the shadow of " + name + " has compared all transactions, and allows the switch",
                        () -> allowsSwitch(network, name, orderer.acknowledged()));
            }
            for (Process shadow : started) {
                shadow.destroy();
                assertThat(shadow.waitFor()).isZero();
            }

            for (String name : sources.keySet()) {
                JsonNode report = report(network, name);
                JsonNode lab = report.path("channels").path(0);
                Figures.note(
                        "shadow of " + name + ", "
                                + report.path("state_database").asText(),
                        lab.path("height") + " " + lab.path("codes"));
                assertThat(report.path("state_database").asText()).isEqualTo(couchDb == null ? "leveldb" : "couchdb");
                assertThat(lab.path("different_blocks").asLong()).isZero();
                assertThat(lab.path("compared_hashes").asLong()).isGreaterThan(10);
                assertThat(lab.path("codes").has("MVCC_READ_CONFLICT")).isTrue();
            }
            goPeer.stop();
            Map<Path, String> before = fingerprints(data(network));
            assertThat(start(network, "again", List.of("--once", "--peer-dir=" + data(network)))
                            .waitFor())
                    .isZero();
            assertThat(fingerprints(data(network))).isEqualTo(before);

            assertThat(compare(snapshot, ofOrg2)).startsWith("equal state after block " + block);
            plantValue(snapshot);
            String planted = "of chaincode _lifecycle has different values";
            assertThat(compare(snapshot, ofOrg2)).contains(" in 1 of ", planted);
            assertThat(start(network, "planted", List.of("--once", "--peer-dir=" + data(network)))
                            .waitFor())
                    .isOne();
            assertThat(state(network, "planted").path("differences"))
                    .singleElement()
                    .asString()
                    .contains(planted);
        }
    }

    /** Returns the directory that the snapshot will have. */
    private static Path requestSnapshot(FabricNetwork network, GoPeer peer, long block) {
        try (Connection connection = peer.organisation().connectAs("Admin", peer)) {
            new SnapshotClient(connection).request(FabricNetwork.CHANNEL, block);
        }
        return network.folder()
                .resolve("data/" + peer.name() + "/snapshots/completed/" + FabricNetwork.CHANNEL + "/" + block);
    }

    private static String compare(Path one, Path other) {
        StringWriter out = new StringWriter();
        int exitCode = Grapevine.run(
                new PrintWriter(out),
                List.of("ledger", "compare", "-c", FabricNetwork.CHANNEL, "--state", one.toString(), other.toString()));
        assertThat(exitCode).isEqualTo(out.toString().startsWith("equal") ? 0 : 1);
        return out.toString();
    }

    /** Changes one value of a chaincode definition, and the hashes that cover it, as if the Go peer's state were wrong. */
    private static void plantValue(Path snapshot) throws IOException {
        List<String> change = List.of("escc", "fscc");
        for (String name : List.of(
                "public_state.data", "_snapshot_signable_metadata.json", "_snapshot_additional_metadata.json")) {
            Path file = snapshot.resolve(name);
            String before = Files.readString(file, StandardCharsets.ISO_8859_1);
            String after = before.replaceFirst(change.get(0), change.get(1));
            Files.delete(file);
            Files.writeString(file, after, StandardCharsets.ISO_8859_1);
            change = Stream.of(before, after)
                    .map(text -> Hex.of(Sha256.of(ByteString.copyFrom(text, StandardCharsets.ISO_8859_1))))
                    .toList();
        }
    }

    private static JsonNode state(FabricNetwork network, String shadow) {
        return report(network, shadow).path("channels").path(0).path("state");
    }

    private static boolean allowsSwitch(FabricNetwork network, String shadow, long transactions) {
        JsonNode report = report(network, shadow);
        return report.path("can_switch").asBoolean()
                && report.at("/channels/0/compared_transactions").asLong() == transactions;
    }

    @Test
    void aTakeoverThatAdoptsTheShadowEndorsesWithinSeconds() throws Exception {
        try (FabricNetwork network = FabricNetwork.start("shadow-adopted", RandomTransactions.NETWORK);
                SampleChaincode chaincode = SampleChaincode.install(network, network.goPeers())) {
            GoPeer goPeer = network.peer0();
            chaincode.define("sample", SampleChaincode.EITHER);
            new ChannelAdministration(network).change(ConfigEdits.batchCount(100));
            network.peer1().stop();
            network.peer0OfOrg2().stop();
            Process shadow = start(network, "adopted", List.of("--peer-dir=" + data(network), "--msp-id=Org1MSP"));
            String last = fill(network);
            Await.until(
                    Duration.ofMinutes(30),
                    "the shadow has the last transaction",
                    () -> explains(network, "adopted", last));
            long height = goPeer.height();
            ClaimedVerdict ofGoPeer = ClaimedVerdict.of(goPeer.block(height - 1));

            goPeer.stop();
            long stopped = System.nanoTime();
            GrapevineNode node = network.nodeInPlaceOf(
                    goPeer, Endpoint.parse(goPeer.address()).value().port());
            node.start(Map.of(
                    "CORE_LEDGER_TAKEOVER_SHADOWDIR",
                    network.folder().resolve("adopted").toString()));
            Await.until(SOON, "the new peer endorses", () -> endorses(node));
            Figures.note(
                    "endorsement after adopting " + TRANSACTIONS + " transactions",
                    Duration.ofNanos(System.nanoTime() - stopped));

            assertThat(node.log().says("Adopted the shadow's ledgers")).isTrue();
            assertThat(shadow.waitFor()).isZero();
            assertThat(report(network, "adopted")
                            .path("channels")
                            .path(0)
                            .path("codes")
                            .path("VALID")
                            .asLong())
                    .isGreaterThan(TRANSACTIONS);
            assertThat(ClaimedVerdict.of(node.block(height - 1))).isEqualTo(ofGoPeer);
        }
    }

    /** Orders valid transactions with three signatures each, and returns the ID of the last. */
    private static String fill(FabricNetwork network) {
        Members members = Members.of(network);
        Envelope last = Envelope.getDefaultInstance();
        try (Connection connection =
                        network.ordering().connect(network.ordering().entrance());
                OrdererClient orderer = new OrdererClient(connection)) {
            for (int number = 0; number < TRANSACTIONS; number++) {
                ChaincodeChanges changes = ChaincodeChanges.of("sample")
                        .read("key-" + number, null)
                        .write("key-" + number, "value " + number);
                last = new TransactionDraft(
                                new ChannelId(FabricNetwork.CHANNEL),
                                "sample",
                                members.creators().get(0),
                                ByteString.copyFromUtf8("nonce " + number),
                                ChaincodeChanges.together(changes))
                        .endorsedBy(List.of(members.peer1(), members.peer2()));
                orderer.submit(last);
            }
            orderer.finish();
        }
        return TransactionParser.id(last.toByteString()).toStringUtf8();
    }

    private static boolean endorses(LabPeer peer) {
        try (Connection connection = peer.organisation().connectAs("User1", peer)) {
            return new GatewayClient(connection, FabricNetwork.CHANNEL)
                    .endorse(GatewayClient.Call.of("sample", List.of("get", "key-" + (TRANSACTIONS - 1))), List.of())
                    .result()
                    .toStringUtf8()
                    .equals("value " + (TRANSACTIONS - 1));
        } catch (CommandFailure notYet) {
            return false;
        }
    }

    /** Submits until each shadow has a block that the Go peer had not committed before. */
    private static void loadUntilFollowed(FabricNetwork network, Runnable round, Set<String> shadows) {
        String next = (network.peer0OfOrg2().height() + 2) + ":0";
        Await.until(SOON, "the shadows have transaction " + next, () -> {
            round.run();
            return shadows.stream().allMatch(name -> explains(network, name, next));
        });
    }

    private static boolean explains(FabricNetwork network, String shadow, String transaction) {
        return Grapevine.run(
                        new PrintWriter(Writer.nullWriter()),
                        List.of(
                                "ledger",
                                "explain",
                                "--shadow=" + network.folder().resolve(shadow),
                                "-c",
                                FabricNetwork.CHANNEL,
                                transaction))
                == 0;
    }

    private static Path data(FabricNetwork network) {
        return network.folder().resolve("data/" + network.peer0().name());
    }

    private Process start(FabricNetwork network, String name, List<String> options) {
        List<String> words = new ArrayList<>(GrapevineNode.program(
                "shadow", "--dir=" + network.folder().resolve(name), "--fabric-release=" + GoRelease.given()));
        words.addAll(options);
        try {
            Process shadow = new ProcessBuilder(words)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(network.folder()
                            .resolve("logs/shadow-" + name + ".log")
                            .toFile()))
                    .start();
            started.add(shadow);
            return shadow;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JsonNode report(FabricNetwork network, String shadow) {
        try {
            return new ObjectMapper()
                    .readTree(network.folder().resolve(shadow + "/report.json").toFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<Path, String> fingerprints(Path directory) throws IOException {
        Map<Path, String> all = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(directory)) {
            for (Path path : paths.toList()) {
                all.put(
                        path,
                        Files.getLastModifiedTime(path) + " "
                                + (Files.isRegularFile(path) ? Arrays.hashCode(Files.readAllBytes(path)) : 0));
            }
        }
        return all;
    }
}
