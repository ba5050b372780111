package dev.grapevine.laboratory.bench.availability;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.laboratory.bench.processes.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Formats the report as a table with a row for each event and mode, followed by the causes of the failed calls. */
final class AvailabilityReport {
    private record Column(String label, String key, int decimals) {}

    private static final List<Column> COLUMNS = List.of(
            new Column("calls", "calls", 0),
            new Column("failed", "failed", 0),
            new Column("at faulty peer", "failed_at_faulty_peer", 0),
            new Column("elsewhere", "failed_elsewhere", 0),
            new Column("longest delay (s)", "longest_delay_s", 1),
            new Column("last failure (s)", "last_failure_after_end_s", 1));

    private AvailabilityReport() {}

    static String text(JsonNode report) {
        List<List<String>> table = new ArrayList<>();
        table.add(Stream.concat(Stream.of("event", "mode"), COLUMNS.stream().map(Column::label))
                .toList());
        List<String> details = new ArrayList<>();
        for (Event event : Event.values()) {
            for (Map.Entry<String, JsonNode> mode : report.path("modes").properties()) {
                JsonNode figures = mode.getValue().path("events").path(event.toString());
                if (figures.has("calls")) {
                    table.add(Stream.concat(
                                    Stream.of(event.toString(), mode.getKey()),
                                    COLUMNS.stream()
                                            .map(column -> Report.cell(figures.path(column.key()), column.decimals())))
                            .toList());
                }
                List<String> remarks = remarks(figures);
                if (!remarks.isEmpty()) {
                    details.add("\n" + event + ", " + mode.getKey() + ":");
                    remarks.forEach(remark -> details.add("  " + remark));
                }
            }
        }
        List<String> lines = new ArrayList<>();
        table.forEach(row -> lines.add(Report.aligned(row, table)));
        lines.add("\nThe delay is that of a successful call. The last failure is counted from the fault's end.");
        lines.addAll(details);
        return String.join("\n", lines);
    }

    private static List<String> remarks(JsonNode figures) {
        List<String> remarks = new ArrayList<>();
        if (figures.has("skipped")) {
            remarks.add(
                    "The event was skipped, because " + figures.path("skipped").asText() + ".");
        }
        if (!figures.path("recovered").asBoolean(true)) {
            remarks.add("The network had not recovered when the measurement ended.");
        }
        if (figures.has("caught_up")) {
            remarks.add("The follower %s in %s s, and used %s %% of the link."
                    .formatted(
                            figures.path("caught_up").asBoolean() ? "caught up" : "did not catch up",
                            Report.cell(figures.path("catch_up_s"), 1),
                            Report.cell(figures.path("link_use_percent"), 0)));
        }
        if (figures.path("led_while_behind").asBoolean()) {
            remarks.add("The follower became a leader while it was behind.");
        }
        figures.path("causes")
                .properties()
                .forEach(cause -> remarks.add(cause.getValue().asLong() + " x " + cause.getKey()));
        return remarks;
    }
}
