package dev.grapevine.laboratory.bench.processes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.grapevine.laboratory.bench.rig.Report;
import org.junit.jupiter.api.Test;

class ProcessesReportTest {
    private static JsonNode report() throws JsonProcessingException {
        return new ObjectMapper().readTree("""
            {"peers": 4, "cores": 2, "network": "namespaces", "orderer": "Fabric", "transactions_per_block": 23, "blocks_per_s": 4.0,
             "modes": {
               "go-direct": {"cold": {"p50_ms": 1657.04}, "failure": "peer1 has exited"},
               "grapevine-gossip": {"cold": {"p50_ms": 53.26}, "killed_leader_s": [0.71, 12.0]}},
             "notes": ["A note."]}
            """);
    }

    @Test
    void eachModeHasAColumnAndRowsThatNoModeMeasuredAreLeftOut() throws JsonProcessingException {
        assertThat(ProcessesReport.text(report())).isEqualTo("""
            peers: 4, cores: 2, network: namespaces, orderer: Fabric, transactions per block: 23, blocks per s: 4.0

                                                             go-direct   grapevine-gossip
            cold: delay, p50 (ms)                              1,657.0               53.3
            killed leader: longest delay of each trial (s)           -           0.7 12.0

            A note.""");
    }

    @Test
    void aLineBetweenTwoSitesIsDescribedWithItsCrossings() throws JsonProcessingException {
        JsonNode report = new ObjectMapper().readTree("""
            {"line": {"round_trip_ms": 100, "measured_round_trip_ms": 102, "mbit_per_s": 50.0, "loss_percent": 1.0},
             "modes": {"go-direct": {"warm": {"crossings_out": 3.031, "crossings_back": 0.04}}}}
            """);

        assertThat(ProcessesReport.text(report))
                .contains("The line has a round trip of 100 ms (measured: 102 ms), 50.0 Mbit/s and 1.0 % loss.")
                .containsPattern("warm: crossings of a block to the far site +3.03\n")
                .containsPattern("warm: crossings of a block from the far site +0.04");
    }

    @Test
    void aFailureNamesItsMode() throws JsonProcessingException {
        assertThat(Report.failures(report())).containsExactly("peer1 has exited (in the mode go-direct)");
    }
}
