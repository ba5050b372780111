package dev.grapevine.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.CommandRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Looks at a running network in a real browser, where there is one. */
@Tag("system")
@Tag("full")
class NetworkPageTest {
    private static final int PEERS = 3;
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    @Test
    void showsAPeerDieAndAnotherOneLead() throws IOException, InterruptedException {
        Optional<Path> chromium = Browser.installed();
        assumeTrue(chromium.isPresent(), "there is no Chromium on the path");
        try (DemoNetwork network = DemoNetwork.create(folder, PEERS)) {
            network.start();
            until(() -> network.peers().stream().allMatch(peer -> peer.status().isPresent()));
            network.joinAll();
            until(() -> leader(network).isPresent());
            DemoPeer leader = leader(network).orElseThrow();
            DemoPeer watched = network.peers().stream()
                    .filter(peer -> peer != leader)
                    .findFirst()
                    .orElseThrow();
            try (Browser browser = Browser.open(chromium.get(), folder.resolve("browser"), watched.page())) {
                until(() -> browser.text(peer(leader)).contains("leader"));
                until(() -> browser.text(peer(watched) + " [title^=blocks]").equals("peers"));
                leader.kill();
                until(() -> browser.text(peer(leader)).contains("offline"));
                until(() -> browser.text("#faults").contains("has offline peers"));
                assertThat(browser.text("#health")).doesNotContain("all is well");
                assertThat(browser.text("#faults")).contains("peers_offline");
                until(() -> browser.text("#health").startsWith("Ready"));
                assertThat(browser.text("#facts")).contains("2 of 3");
                until(() -> browser.text("#organisations").contains("leader"));
                assertThat(browser.text(peer(leader))).doesNotContain("leader");
                JsonNode listed = CommandRun.of(Stream.concat(
                                        Stream.of(
                                                "peers",
                                                "--json",
                                                "-c",
                                                DemoNetwork.CHANNEL,
                                                "--peer=" + watched.address()),
                                        network.administrator().stream()
                                                .filter(option -> !option.startsWith("--peer=")))
                                .toArray(String[]::new))
                        .json();
                assertThat(listed.at("/gone/0/endpoint").asText()).isEqualTo(leader.address());
                assertThat(browser.text(peer(leader)))
                        .contains(
                                listed.at("/gone/0/name").asText(),
                                listed.at("/gone/0/reason").asText());

                network.define();
                network.order(1, 100);
                until(() -> browser.text("#blocks").contains("1 valid"));
                until(() -> browser.text("#flow").matches("(?s).*(came from peer|forwarded blocks to peer).*"));

                watched.kill();
                until(() -> browser.text("#health").startsWith("No response"));
                assertThat(browser.text(peer(watched))).contains("offline");
                assertThat(browser.text("#organisations")).doesNotContain("alive", "leader");
                assertThat(browser.text("#facts")).doesNotContain("2 of 3");
                browser.evaluate("document.querySelector('#doctor summary').click()");
                until(() -> browser.text("#findings").contains("This peer does not respond."));
            }
        }
    }

    private static Optional<DemoPeer> leader(DemoNetwork network) {
        return network.peers().stream()
                .filter(peer -> peer.status().filter(PeerStatus::leader).isPresent())
                .findFirst();
    }

    /** Its address is shown to who points at it. */
    private static String peer(DemoPeer peer) {
        return ".peer[title^=\"" + peer.address() + " \"]";
    }

    private interface Condition {
        boolean holds() throws IOException;
    }

    private static void until(Condition condition) throws IOException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.holds()) {
            assertThat(System.nanoTime() - deadline).as("nanoseconds too late").isNegative();
            LockSupport.parkNanos(LOOK.toNanos());
        }
    }
}
