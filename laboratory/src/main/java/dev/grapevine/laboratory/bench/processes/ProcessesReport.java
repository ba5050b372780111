package dev.grapevine.laboratory.bench.processes;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.laboratory.bench.rig.Report;
import dev.grapevine.laboratory.bench.rig.Report.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the report as a table with a column for each mode. */
final class ProcessesReport {
    private static final List<Figure> ROWS = Stream.of(
                    List.of(new Figure("block size (bytes)", "block_bytes", 0)),
                    phase("cold"),
                    phase("warm"),
                    List.of(
                            new Figure("killed leader: longest delay of each trial (s)", "killed_leader_s", 1),
                            new Figure("frozen leader: longest delay of each trial (s)", "frozen_leader_s", 1),
                            new Figure("start: CPU time (s)", "start_cpu_s", 2),
                            new Figure("start: time to the first answer (s)", "first_answer_s", 2),
                            new Figure("disk space per byte of block", "disk_per_byte", 2)))
            .flatMap(List::stream)
            .toList();

    private ProcessesReport() {}

    private static List<Figure> phase(String name) {
        String in = name + "/";
        return List.of(
                new Figure(name + ": delay, p50 (ms)", in + "p50_ms", 1),
                new Figure(name + ": delay, p99 (ms)", in + "p99_ms", 1),
                new Figure(name + ": delay at the far site, p50 (ms)", in + "far_p50_ms", 1),
                new Figure(name + ": CPU time per block and peer (ms)", in + "cpu_ms", 1),
                new Figure(name + ": busy cores of the machine", in + "busy_cores", 2),
                new Figure(name + ": bytes sent per byte needed", in + "sent_per_byte", 2),
                new Figure(name + ": crossings of a block to the far site", in + "crossings_out", 2),
                new Figure(name + ": crossings of a block from the far site", in + "crossings_back", 2),
                new Figure(name + ": anonymous memory per peer (MiB)", in + "anonymous_mib", 0),
                new Figure(name + ": peak resident memory per peer (MiB)", in + "peak_mib", 0));
    }

    static String text(JsonNode report) {
        List<Map.Entry<String, JsonNode>> modes =
                List.copyOf(report.path("modes").properties());
        List<List<String>> table = new ArrayList<>();
        table.add(Stream.concat(Stream.of(""), modes.stream().map(Map.Entry::getKey))
                .toList());
        for (Figure row : ROWS) {
            List<String> cells =
                    modes.stream().map(mode -> row.cell(mode.getValue())).toList();
            if (!cells.stream().allMatch(Report.UNMEASURED::equals)) {
                table.add(Stream.concat(Stream.of(row.label()), cells.stream()).toList());
            }
        }
        List<String> lines = new ArrayList<>(List.of(heading(report) + Report.line(report), ""));
        lines.addAll(Report.aligned(table));
        report.path("notes").forEach(note -> lines.add("\n" + note.asText()));
        return String.join("\n", lines);
    }

    private static String heading(JsonNode report) {
        return Stream.of("peers", "cores", "network", "orderer", "transactions_per_block", "blocks_per_s")
                .map(key -> key.replace('_', ' ') + ": " + report.path(key).asText())
                .collect(Collectors.joining(", "));
    }
}
