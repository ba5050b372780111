package dev.grapevine.laboratory.bench.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.cli.console.Json;
import dev.grapevine.laboratory.bench.network.DistanceReport.Figure;
import dev.grapevine.laboratory.bench.rig.Report;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The run with real processes is in {@code BenchCommandTest}. */
class DistanceCommandTest {
    @ParameterizedTest
    @CsvSource({
        "distance, needs --round-trip",
        "distance --round-trip 100ms --repeat 0, --repeat must be",
        "distance --round-trip 100ms --parts flood, flood",
        "distance --round-trip 100ms --modes grapevine-direct, a direct mode has no follower",
        "distance --round-trip 100ms --modes go-gossip, name it with --peer-binary",
        "distance --round-trip 0s, --round-trip must be",
        "network --round-trip 1m, --round-trip must be",
        "network --loss 1, add --round-trip",
        "network --round-trip 100ms --loss NaN, --loss must be",
        "processes --round-trip 100ms --loss 100, --loss must be",
        "processes --line-rate 50, add --round-trip",
        "processes --round-trip 100ms --line-rate 0, --line-rate must be",
        "processes --round-trip 100ms --loopback, omit --loopback"
    })
    void anImpossibleLineIsWrongUsage(String arguments, String message) {
        CommandRun run = CommandRun.of(("bench " + arguments).split(" "));

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains(message);
    }

    @Test
    void theReportHasTheMedianBesideEachRunAndKeepsTheFiguresOfAFailedMode() {
        DistanceReport go = new DistanceReport();
        go.add(Figure.PEER_MB_PER_S, 4.9);
        go.note("failure", "peer1 of Org1 lacks blocks");
        DistanceReport grapevine = new DistanceReport();
        grapevine.add(Figure.PEER_MB_PER_S, 9);
        grapevine.add(Figure.PEER_MB_PER_S, 2);
        grapevine.add(Figure.PEER_MB_PER_S, 8);
        grapevine.add(Figure.PUSHES_FAILED, 3);
        grapevine.note("first_failure", "Endorse: ABORTED");
        grapevine.note("first_failure", "Submit: UNAVAILABLE");
        Map<String, Object> modes = new LinkedHashMap<>();
        modes.put("go-gossip", go.figures());
        modes.put("grapevine-gossip", grapevine.figures());

        JsonNode report = Json.of(Map.of("cores", 2, "orderer", "Fabric", "modes", modes));

        assertThat(report.at("/modes/grapevine-gossip/peer_mb_per_s/median").asDouble())
                .isEqualTo(8);
        assertThat(DistanceReport.text(report)).isEqualTo("""
            cores: 2, orderer: Fabric

            median (runs)                    go-gossip    grapevine-gossip
            catching up from a peer (MB/s)         4.9   8.0 (9.0 2.0 8.0)
            private writes: failed, of 150           -                   3

            The first failed write of grapevine-gossip was Endorse: ABORTED""");
        assertThat(Report.failures(report)).containsExactly("peer1 of Org1 lacks blocks (in the mode go-gossip)");
    }
}
