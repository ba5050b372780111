package dev.grapevine.cli.monitoring;

import static dev.grapevine.node.Await.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.cli.monitoring.WatchedNetwork.Chaincode;
import dev.grapevine.cli.monitoring.WatchedNetwork.Peer;
import dev.grapevine.node.Await;
import io.grpc.Server;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real Prometheus watches real peers with the shipped rules. It needs {@code prometheus}, {@code prlimit} and {@code
 * strace}.
 *
 * <p>Each alert must fire for its real cause and clear afterwards. None may fire during a rolling restart, a join, a
 * leave or a chaincode's upgrade.
 */
@Tag("system")
@Tag("full")
@EnabledIfSystemProperty(named = "alerts", matches = "true", disabledReason = "needs -Dalerts=true")
class AlertsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @AutoClose
    private final WatchedNetwork network;

    @AutoClose
    private Prometheus prometheus;

    private final Path directory;
    private final Peer first;
    private final Peer second;
    private final List<String> targets;
    private final List<String> provoked = new ArrayList<>();
    private Chaincode chaincode;
    private Server service;

    AlertsTest(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        this.directory = directory;
        network = new WatchedNetwork(directory);
        first = network.first;
        second = network.second;
        targets = List.of(first.operations, second.operations);
    }

    @BeforeEach
    void start() throws IOException {
        for (Peer peer : List.of(first, second)) {
            peer.start(Map.of());
            peer.join("lab");
        }
        chaincode = network.deploy();
        service = chaincode.start();
        prometheus = new Prometheus(directory.resolve("prometheus"), targets);
        eventually(() ->
                assertThat(prometheus.labels("node_ready == 1", "instance")).hasSize(2));
    }

    @AfterEach
    void stopChaincode() {
        service.shutdownNow();
    }

    private void write(String key) {
        first.succeed("chaincode invoke -c lab -n cc " + key);
    }

    @Test
    void noneFiresDuringRoutineWork() throws Exception {
        for (Peer peer : List.of(first, second)) {
            peer.process.stop();
            peer.start(Map.of());
            write("restart");
            peer.join("second");
        }
        Server old = service;
        chaincode = network.deploy();
        service = chaincode.start();
        write("upgrade");
        old.shutdownNow();
        second.succeed("channel leave -c lab");
        write("leave");

        Await.pause(Prometheus.RANGE.plus(Prometheus.LONGEST_WAIT).plusSeconds(10));

        assertThat(prometheus.everFired()).isEmpty();
        assertThat(prometheus.labels("ledger_blockchain_height{channel='lab'}", "instance"))
                .containsExactly(first.operations);
    }

    @Test
    void eachFiresForItsCauseAndClearsAfterwards() throws Exception {
        aPeerDies();
        theChaincodeStopsAndClientsSendInvalidTransactions();
        aDiskIsSlow();
        theDisksAreFull();
        theTargetsVanish();
        aPeerValidatesByOtherRules();

        assertThat(provoked).containsExactlyInAnyOrderElementsOf(prometheus.alertNames());
    }

    /** Repeats the load until the alerts fire together. */
    private void awaitFiring(Runnable load, String... alerts) {
        eventually(TIMEOUT, () -> {
            load.run();
            Await.pause(Duration.ofSeconds(1));
            assertThat(prometheus.firing()).contains(alerts);
        });
        provoked.addAll(List.of(alerts));
    }

    private void awaitSilence() {
        eventually(TIMEOUT, () -> assertThat(prometheus.firing()).isEmpty());
    }

    private void aPeerDies() throws IOException {
        second.process.kill();
        awaitFiring(() -> {}, "PeerDown", "PeerWarning");
        second.start(Map.of());
        awaitSilence();
    }

    private void theChaincodeStopsAndClientsSendInvalidTransactions() throws Exception {
        service.shutdownNow().awaitTermination();
        awaitFiring(
                () -> {
                    first.call("chaincode query -c lab -n cc key");
                    network.submitInvalid("lab", 1);
                },
                "ChaincodeUnreachable",
                "PeerError",
                "TransactionsInvalid");
        service = chaincode.start();
        write("back");
        awaitSilence();
    }

    private void aDiskIsSlow() throws IOException {
        Process delay = new ProcessBuilder(
                        "strace",
                        "--follow-forks",
                        "--trace=fdatasync",
                        "--inject=fdatasync:delay_exit=2600ms",
                        "--attach=" + second.process.handle().pid())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("strace.log").toFile())
                .start();
        try {
            awaitFiring(() -> write("slow"), "CommitsSlow");
        } finally {
            delay.destroy();
        }
        awaitSilence();
    }

    private static void limitFiles(Peer peer, String bytes) throws Exception {
        String pid = "--pid=" + peer.process.handle().pid();
        assertThat(new ProcessBuilder("prlimit", pid, "--fsize=" + bytes + ":")
                        .start()
                        .waitFor())
                .isZero();
    }

    private void theDisksAreFull() throws Exception {
        limitFiles(second, "0");
        network.submitInvalid("lab", 110);
        awaitFiring(() -> {}, "PeerUnfit", "PeerUnready", "PeerStandsStill", "PeerBehind");
        assertThat(prometheus.labels("ALERTS{alertname=~'PeerUn.*|PeerStandsStill|PeerBehind'}", "instance"))
                .containsExactly(second.operations);
        limitFiles(first, "0");
        network.submitInvalid("lab", 1);
        awaitFiring(() -> {}, "NoPeerReady");
        limitFiles(first, "unlimited");
        limitFiles(second, "unlimited");
        awaitSilence();
    }

    private void theTargetsVanish() throws IOException {
        prometheus.scrape(List.of());
        awaitFiring(() -> {}, "PeersAbsent");
        prometheus.scrape(targets);
        awaitSilence();
    }

    /** CouchDB's rules refuse a key that begins with an underscore. The follower gets that block from the other peer, with its codes. */
    private void aPeerValidatesByOtherRules() throws IOException {
        second.process.stop();
        write("_key");
        second.start(Map.of("ledger.state.stateDatabase", "CouchDB", "peer.gossip.orgLeader", false));
        awaitFiring(() -> {}, "VerdictsDiffer");
        second.process.stop();
        PrivateFiles.deleteTree(second.home.resolve("data/ledgers"));
        second.start(Map.of());
        second.join("lab");
        write("again");
        awaitSilence();
    }
}
