package dev.grapevine.laboratory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.laboratory.bench.rig.Linux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@Tag("system")
class BenchCommandTest {
    @Test
    void sharedDataNeedsTwoPeers() {
        CommandRun run = CommandRun.of("bench", "data", "--peers", "1");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("--peers must be 2 to 200");
    }

    @Test
    @Tag("full")
    void aPeerOfItsOwnProcessEndorsesAndCommitsValidTransactionsWithPrivateWrites() {
        JsonNode figures = measured(
                "bench", "validate", "--private", "--writes", "0", "--transactions", "1", "--restarts", "0", "--json");

        assertThat(figures.at("/endorsing/per_s").asDouble()).isPositive();
        assertThat(figures.get("peak_mib").asDouble()).isPositive();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Tag("full")
    void aStreamedChainWithPurgesIsMeasuredInPartsAndThePeerRestarts() {
        JsonNode figures = measured(
                "bench validate --workload purges --transactions 300 --block-transactions 10 --restarts 1 --json"
                        .split(" ", -1));

        JsonNode last = figures.get("tenths").get(figures.get("tenths").size() - 1);
        assertThat(last.get("transactions").asInt()).isEqualTo(300);
        assertThat(last.get("files").asInt()).isPositive();
        assertThat(last.get("private_mib").asInt()).isPositive();
        assertThat(figures.get("commit_us").asDouble()).isPositive();
        assertThat(figures.get("generator_cpu_ms_each").asDouble()).isPositive();
        assertThat(figures.at("/restart/cpu_s").asDouble()).isPositive();
        assertThat(figures.at("/empty_restart/cpu_s").asDouble()).isPositive();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Tag("full")
    void aTimeLimitEndsARunAndTheRestIsReported() {
        JsonNode figures = measured(
                "bench validate --transactions 10000000 --block-transactions 10 --time-limit 1s --json".split(" ", -1));

        assertThat(figures.get("transactions").asInt()).isPositive();
        assertThat(figures.get("unfinished").asInt()).isGreaterThan(9_000_000);
        assertThat(figures.has("restart")).isFalse();
    }

    @Test
    void theFloorOfValidationIsMeasuredWithoutAPeer() {
        JsonNode figures =
                measured("bench validate --floor --transactions 5 --block-transactions 5 --json".split(" ", -1));

        assertThat(figures.get("floor_us").asDouble())
                .isGreaterThanOrEqualTo(figures.get("signatures_us").asDouble())
                .isPositive();
    }

    @Test
    void aChainThatThePeerEndorsesIsNotKept() {
        CommandRun run = CommandRun.of("bench", "validate", "--endorse", "--dir", "chain");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("omit --dir");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Tag("full")
    void aPeerOfItsOwnProcessFillsSeveralChannelsAndOpensThemAgain() {
        JsonNode figures = measured("bench", "channels", "--channels", "2", "--blocks", "1", "--json");

        assertThat(figures.get("channels").asInt()).isEqualTo(2);
        assertThat(figures.get("empty_kib_each").asInt()).isBetween(1, 2048);
        assertThat(figures.get("peak_handles").asInt()).isPositive();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Tag("full")
    void emptyChannelsCommitAfterARestartAndAnOutageOfTheOrderer() {
        JsonNode figures = measured("bench", "channels", "--channels", "3", "--outage", "1s", "--json");

        assertThat(figures.get("committed_blocks").asInt()).isEqualTo(3);
        assertThat(figures.get("open_cpu_s").asDouble())
                .isPositive()
                .isLessThanOrEqualTo(figures.get("restart_cpu_s").asDouble());
        assertThat(figures.get("private_mib").asInt()).isPositive();
        assertThat(figures.get("threads").asInt()).isPositive();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Tag("full")
    void twoPeerProcessesCommitValidBlocksByGossipAndNoneIsLeftRunning(@TempDir Path directory) throws IOException {
        String small = "--peers 2 --cold 2 --warm-up 1 --warm 2 --rate 10 --kills 0 --freezes 0 --starts 1 --json";
        JsonNode report = measured(Stream.concat(
                        Stream.of("bench", "processes", "--dir", directory.toString()), Stream.of(small.split(" ")))
                .toArray(String[]::new));

        JsonNode figures = report.at("/modes/grapevine-gossip");
        assertThat(figures.get("block_bytes").asInt()).isBetween(95_000, 105_000);
        assertThat(figures.at("/cold/cpu_ms").asDouble()).isPositive();
        assertThat(figures.at("/warm/p50_ms").asDouble()).isPositive();
        assertThat(figures.get("start_cpu_s").asDouble()).isPositive();
        assertThat(figures.get("disk_per_byte").asDouble()).isPositive();
        assertThat(figures.at("/warm/sent_per_byte").asDouble() > 0.1)
                .as("bytes are counted exactly if the peers have interfaces of their own")
                .isEqualTo(report.get("network").asText().equals("namespaces"));
        String pid = Files.readString(directory.resolve("grapevine-gossip/peer1/pid"));
        assertThat(ProcessHandle.of(Long.parseLong(pid.strip()))).isEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Tag("full")
    @Timeout(300)
    void anOrdinaryLoadIsMeasuredAloneAfterEarlierTransactions() {
        String small =
                "bench network --modes grapevine-direct --only ordinary --rate 20 --warm-up-time 1s --duration 2s --json";

        JsonNode phases = measured(small.split(" ")).at("/modes/grapevine-direct");

        assertThat(phases.fieldNames()).toIterable().containsExactly("ordinary");
        JsonNode ordinary = phases.get("ordinary");
        assertThat(ordinary.get("counts").asBoolean()).isTrue();
        assertThat(ordinary.get("earlier_transactions").asInt()).isEqualTo(20);
        assertThat(ordinary.get("endorse_p50_ms").asDouble())
                .isPositive()
                .isLessThan(ordinary.get("p50_ms").asDouble());
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @Tag("full")
    @Timeout(300)
    void aNetworkCommitsTheTransactionsOfGatewayClients() {
        String small =
                "bench network --modes grapevine-direct --workloads evaluations,private,forwarded --clients 4 --duration 3s --cold-time 3s --rate 2 --warm-up-time 1s --organisations 3 --listeners 3 --replays 1 --json";

        JsonNode phases = measured(small.split(" ")).at("/modes/grapevine-direct");

        assertThat(phases.fieldNames())
                .toIterable()
                .containsExactly(
                        "restart_s",
                        "cold-steady",
                        "cold",
                        "evaluations",
                        "overload",
                        "private",
                        "forwarded",
                        "listeners-blocks",
                        "listeners-filtered",
                        "listeners-events",
                        "replays",
                        "endorsements",
                        "one-hangs");
        assertThat(phases.properties())
                .filteredOn(phase -> phase.getValue().isObject())
                .allSatisfy(phase -> {
                    assertThat(phase.getValue().get("per_s").asDouble())
                            .as("successful calls")
                            .isPositive();
                    assertThat(phase.getValue().get("causes"))
                            .as("failed calls")
                            .isEmpty();
                    assertThat(phase.getValue().get("busy_cores").asDouble()).isPositive();
                });
    }

    @Test
    @Tag("full")
    @EnabledOnOs(OS.LINUX)
    @Timeout(600)
    void aRollingRestartWaitsForEachPeerAndFailsNoCall() {
        String small =
                "bench network --rolling-restart --workloads assets --clients 4 --duration 2s --rate 2 --warm-up-time 1s --json";
        JsonNode restart = measured(small.split(" ")).at("/modes/grapevine-gossip/rolling-restart");

        assertThat(restart.get("ready_at_s")).hasSize(4);
        assertThat(restart.get("stop_to_ready_s")).hasSize(4).allMatch(seconds -> seconds.asDouble() > 0);
        assertThat(restart.get("slowest_ms_by_second")).isNotEmpty();
        assertThat(restart.get("causes")).isEmpty();
    }

    @Test
    @Tag("full")
    @EnabledOnOs(OS.LINUX)
    @Timeout(300)
    void aFollowersBlocksCrossALongLine() {
        String probe = "ip link add type vxlan id 1 dstport 4789 && ip link add type veth && bridge fdb";
        assumeTrue(Linux.succeeds(List.of("unshare", "--map-root-user", "--net", "sh", "-c", probe)));

        JsonNode report = measured("bench distance --round-trip 20ms --parts lag --json".split(" "));

        assertThat(report.at("/line/round_trip_ms").asInt()).isEqualTo(20);
        assertThat(report.at("/modes/grapevine-gossip/lag_bytes_percent/median").asDouble())
                .isGreaterThan(100);
    }

    @Test
    @Tag("full")
    @EnabledOnOs(OS.LINUX)
    @Timeout(600)
    void everyFeatureGivesTheRightAnswerAndIsTimed() {
        JsonNode report = measured("bench features --scale 1 --no-warm-up --json".split(" "));

        assertThat(report.get("rows")).hasSizeGreaterThan(50).allSatisfy(row -> {
            assertThat(row.get("wall_ms").asDouble()).as(row.toString()).isPositive();
            assertThat(row.get("cpu_with_jit_ms").asDouble())
                    .as(row.toString())
                    .isPositive()
                    .isGreaterThanOrEqualTo(row.get("cpu_ms").asDouble());
        });
        assertThat(report.has("geometric_mean"))
                .as("there is no Go peer to compare with")
                .isFalse();
    }

    private static JsonNode measured(String... arguments) {
        String path = System.getProperty("java.class.path");
        // The node wants the log of the command, not that of the tests.
        System.setProperty("java.class.path", ChildJvm.classPath());
        CommandRun run = CommandRun.of(arguments);
        System.setProperty("java.class.path", path);

        assertThat(run.exitCode()).as(run.err()).isZero();
        return run.json();
    }
}
