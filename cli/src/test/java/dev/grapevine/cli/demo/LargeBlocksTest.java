package dev.grapevine.cli.demo;

import static dev.grapevine.node.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.Connection;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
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

/** A leader and its follower run as processes whose heaps are hardly more than four blocks. */
@Tag("system")
@Isolated
@Timeout(value = 240, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LargeBlocksTest {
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
        System.setProperty("java.class.path", CLASS_PATH.replaceAll("[^:]*slf4j-nop[^:]*", ""));
    }

    @AfterEach
    void restoreTheClassPath() {
        System.setProperty("java.class.path", CLASS_PATH);
    }

    @Test
    void largeBlocksAreCommittedAndServedAndALargerOneWaitsForALargerHeap() throws IOException {
        try (DemoNetwork network = new DemoNetwork(folder, 2, HEAP_MIB)) {
            List<DemoPeer> peers = network.peers();
            network.start();
            eventually(
                    PATIENCE,
                    () -> assertThat(peers)
                            .allSatisfy(
                                    peer -> assertThat(page(peer, "healthz")).contains("OK")));
            network.joinAll();
            network.define();

            network.order(3, LARGE);
            peers.forEach(peer -> awaitHeight(peer, 5));
            List<CompletableFuture<Integer>> readers = IntStream.range(0, 6)
                    .mapToObj(reader -> CompletableFuture.supplyAsync(
                            () -> read(network, 2 + reader % 3), task -> new Thread(task).start()))
                    .toList();
            assertThat(readers).allSatisfy(reader -> assertThat(reader.join()).isGreaterThan(LARGE));

            network.order(1, TOO_LARGE);
            for (DemoPeer peer : peers) {
                eventually(
                        PATIENCE,
                        () -> assertThat(page(peer, "healthz")).contains("halted: block 5 has 20.0 MiB", "-Xmx128m"));
                assertThat(page(peer, "network")).contains("AbsoluteMaxBytes allows blocks of 90.0 MiB");
                assertThat(folder.resolve(peer.name() + ".log")).content().contains("Heap is too small");
                peer.stop();
            }

            DemoPeer first = peers.get(0);
            String config = folder.resolve("peer0/core.yaml").toString();
            network.add(new NodeProcess(
                    "larger",
                    DemoNetwork.command(128, "node", "start", "--config", config),
                    Map.of(),
                    folder.resolve("larger.log")));
            awaitHeight(first, 6);
        }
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
