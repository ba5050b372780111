package dev.grapevine.laboratory.bench.network;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.laboratory.bench.rig.Report;
import dev.grapevine.laboratory.bench.rig.Report.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Formats the report as a table for each mode, with a row for each phase. */
final class NetworkReport {
    private static final List<Figure> COLUMNS = List.of(
            new Figure("per s", "per_s", 0),
            new Figure("p50 ms", "p50_ms", 0),
            new Figure("p99 ms", "p99_ms", 0),
            new Figure("failed", "failed", 0),
            new Figure("peer 1", "peer1_cpu_ms", 2),
            new Figure("peer 2", "peer2_cpu_ms", 2),
            new Figure("orderer", "orderer_cpu_ms", 2),
            new Figure("clients", "clients_cpu_ms", 2),
            new Figure("busy cores", "busy_cores", 2),
            new Figure("MiB per peer", "anonymous_mib", 0));

    private static final int LIMIT_MILLIS = 2000;

    private NetworkReport() {}

    static String text(JsonNode report) {
        List<String> lines = new ArrayList<>();
        lines.add("cores: %s, orderer: %s. The columns of the processes have their CPU time per transaction in ms.%s"
                .formatted(report.path("cores").asText(), report.path("orderer").asText(), Report.line(report)));
        report.path("modes").properties().forEach(mode -> lines.addAll(lines(mode.getKey(), mode.getValue())));
        return String.join("\n", lines);
    }

    private static List<String> lines(String mode, JsonNode results) {
        List<List<String>> table = new ArrayList<>(List.of(row(mode, Figure::label)));
        List<String> notes = new ArrayList<>();
        for (Map.Entry<String, JsonNode> phase : results.properties()) {
            JsonNode figures = phase.getValue();
            if (figures.isObject()) {
                table.add(row(phase.getKey(), column -> cell(figures, column)));
            }
            if (figures.path("p99_ms").asDouble() > LIMIT_MILLIS) {
                notes.add("The p99 of " + phase.getKey() + " is above 2 s.");
            }
            if (figures.path("failed").asInt() > 0) {
                notes.add(
                        "The rate of %s does not count, because calls failed, with a p99 of %s ms: %s. The first was %s"
                                .formatted(
                                        phase.getKey(),
                                        Report.cell(figures.path("failure_p99_ms"), 0),
                                        figures.path("causes"),
                                        figures.path("first_failure").asText()));
            }
            if (figures.has("refusal_p99_ms")) {
                notes.add("The p99 of refused endorsements is " + Report.cell(figures.path("refusal_p99_ms"), 0)
                        + " ms.");
            }
            if (figures.has("endorse_p50_ms")) {
                notes.add("The median endorsement takes %s ms, after %s earlier transactions."
                        .formatted(
                                Report.cell(figures.path("endorse_p50_ms"), 1), figures.path("earlier_transactions")));
            }
            if (figures.has("replays")) {
                notes.add("The clients finished %s replays of %s blocks."
                        .formatted(figures.path("replays"), figures.path("height")));
            }
        }
        if (results.has("restart_s")) {
            notes.add("The first commit came " + Report.cell(results.path("restart_s"), 1) + " s after the restart.");
        }
        List<String> lines = new ArrayList<>(List.of(""));
        lines.addAll(Report.aligned(table));
        lines.addAll(notes);
        return lines;
    }

    private static String cell(JsonNode figures, Figure column) {
        String cell = column.cell(figures);
        return column.field().equals("per_s") && !figures.path("counts").asBoolean() ? "(" + cell + ")" : cell;
    }

    private static List<String> row(String first, Function<Figure, String> cell) {
        return Stream.concat(Stream.of(first), COLUMNS.stream().map(cell)).toList();
    }
}
