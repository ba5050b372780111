package dev.grapevine.cli.demo;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.Connection;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A leader runs as a process whose heap is hardly more than four blocks. The property {@code large.full} adds a follower, more blocks and
 * readers, and a restart with a larger heap.
 */
@Tag("system")
@Isolated
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("full")
class LargeBlocksTest {
    private static final boolean FULL = Boolean.getBoolean("large.full");
    private static final int BLOCKS = FULL ? 3 : 1;
    private static final int READERS = FULL ? 6 : 3;

    /** The genesis block and the chaincode definition come first. */
    private static final int FIRST = 2;

    private static final int HEAP_MIB = 72;
    private static final int LARGE = 16 << 20;
    private static final int TOO_LARGE = 20 << 20;

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    private Path folder;

    /** The processes inherit this class path, on which the tests have a logger that discards everything. */
    @BeforeEach
    void useTheLoggerOfNodes() {
        System.setProperty("java.class.path", ChildJvm.classPath());
    }

    @AfterEach
    void restoreTheClassPath() {
        System.setProperty("java.class.path", CLASS_PATH);
    }

    @Test
    void largeBlocksAreCommittedAndServedAndALargerOneWaitsForALargerHeap() throws IOException {
        try (DemoNetwork network = new DemoNetwork(folder, FULL ? 2 : 1, HEAP_MIB)) {
            List<DemoPeer> peers = network.peers();
            DemoPeer leader = peers.get(0);
            for (DemoPeer peer : peers) {
                appoint(peer, peer.equals(leader));
            }
            network.start();
            eventually(
                    PATIENCE,
                    () -> assertThat(peers)
                            .allSatisfy(
                                    peer -> assertThat(page(peer, "healthz")).contains("OK")));
            network.joinAll();
            eventually(
                    PATIENCE,
                    () -> assertThat(folder.resolve("orderer.log")).content().contains("Orderer is listening"));
            network.define();

            network.order(BLOCKS, LARGE);
            peers.forEach(peer -> awaitHeight(peer, FIRST + BLOCKS));
            List<CompletableFuture<Integer>> readers = IntStream.range(0, READERS)
                    .mapToObj(reader -> CompletableFuture.supplyAsync(
                            () -> read(network, FIRST + reader % BLOCKS), task -> new Thread(task).start()))
                    .toList();
            assertThat(readers).allSatisfy(reader -> assertThat(reader.join()).isGreaterThan(LARGE));

            // The follower need not hear of this block, because a halted leader cannot serve it.
            network.order(1, TOO_LARGE);
            eventually(
                    PATIENCE,
                    () -> assertThat(page(leader, "healthz"))
                            .contains("halted: block " + (FIRST + BLOCKS) + " has 20.0 MiB", "-Xmx128m"));
            assertThat(page(leader, "network")).contains("AbsoluteMaxBytes allows blocks of 90.0 MiB");
            assertThat(folder.resolve("peer0.log")).content().contains("Heap is too small");
            assertThat(peers).allMatch(DemoPeer::isAlive);
            peers.forEach(DemoPeer::kill);

            if (FULL) {
                String config = folder.resolve("peer0/core.yaml").toString();
                network.add(new NodeProcess(
                        "larger",
                        DemoNetwork.command(128, "node", "start", "--config", config),
                        Map.of(),
                        folder.resolve("larger.log")));
                awaitHeight(leader, FIRST + BLOCKS + 1);
            }
        }
    }

    /** An election would take longer than the rest of the test. */
    private void appoint(DemoPeer peer, boolean leader) throws IOException {
        Path config = folder.resolve(peer.name()).resolve("core.yaml");
        Files.writeString(
                config,
                Files.readString(config)
                        .replace("useLeaderElection: true", "useLeaderElection: false")
                        .replace("orgLeader: false", "orgLeader: " + leader));
    }

    private static int read(DemoNetwork network, long block) {
        try (Connection connection = network.connect(network.peers().get(0), "User1")) {
            return BlockClient.ofPeer(connection)
                    .block(DemoNetwork.CHANNEL, block)
                    .getSerializedSize();
        }
    }

    private static void awaitHeight(DemoPeer peer, int height) {
        eventually(
                PATIENCE,
                () -> assertThat(page(peer, "metrics"))
                        .contains("ledger_validated_height{channel=\"demo\"} " + height));
    }

    /** The body of a page of the operations endpoint, or the end of the peer's log if the endpoint does not respond. */
    private static String page(DemoPeer peer, String path) {
        try {
            HttpURLConnection call =
                    (HttpURLConnection) URI.create(peer.page() + path).toURL().openConnection();
            try (InputStream body = call.getResponseCode() == 200 ? call.getInputStream() : call.getErrorStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException e) {
            return peer.lastWords();
        }
    }
}
