package dev.grapevine.laboratory.bench.availability;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.laboratory.bench.rig.Report;
import dev.grapevine.laboratory.bench.rig.Report.Figure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Formats the report as a table with a row for each event and mode, followed by the causes of the failed calls. */
final class AvailabilityReport {
    private static final List<Figure> COLUMNS = List.of(
            new Figure("calls", "calls", 0),
            new Figure("failed", "failed", 0),
            new Figure("at faulty peer", "failed_at_faulty_peer", 0),
            new Figure("elsewhere", "failed_elsewhere", 0),
            new Figure("longest delay (s)", "longest_delay_s", 1),
            new Figure("last failure (s)", "last_failure_after_end_s", 1),
            new Figure("missed events", "missed_events", 0),
            new Figure("repeated events", "repeated_events", 0));

    private AvailabilityReport() {}

    static String text(JsonNode report) {
        List<List<String>> table = new ArrayList<>();
        table.add(Stream.concat(Stream.of("event", "mode"), COLUMNS.stream().map(Figure::label))
                .toList());
        List<String> details = new ArrayList<>();
        for (Event event : Event.values()) {
            for (Map.Entry<String, JsonNode> mode : report.path("modes").properties()) {
                JsonNode figures = mode.getValue().path("events").path(event.toString());
                if (figures.has("calls")) {
                    table.add(Stream.concat(
                                    Stream.of(event.toString(), mode.getKey()),
                                    COLUMNS.stream().map(column -> cell(figures, column)))
                            .toList());
                }
                List<String> remarks = remarksOfRuns(figures);
                if (!remarks.isEmpty()) {
                    details.add("\n" + event + ", " + mode.getKey() + ":");
                    remarks.forEach(remark -> details.add("  " + remark));
                }
            }
        }
        List<String> lines = new ArrayList<>();
        lines.addAll(Report.aligned(table));
        lines.add("\nThe delay is that of a successful call. The last failure is counted from the fault's end.");
        lines.addAll(details);
        return String.join("\n", lines);
    }

    private static String cell(JsonNode figures, Figure column) {
        JsonNode range = figures.path("range").path(column.field());
        if (range.isMissingNode()) {
            return column.cell(figures);
        }
        String least = Report.cell(range.path(0), column.decimals());
        String most = Report.cell(range.path(1), column.decimals());
        return least.equals(most) ? least : least + " to " + most;
    }

    private static List<String> remarksOfRuns(JsonNode figures) {
        if (!figures.has("runs")) {
            return remarks(figures);
        }
        List<String> remarks = new ArrayList<>();
        for (int run = 0; run < figures.path("runs").size(); run++) {
            for (String remark : remarks(figures.path("runs").path(run))) {
                remarks.add("Run " + (run + 1) + ": " + remark);
            }
        }
        return remarks;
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
        if (figures.has("commits_resumed")) {
            remarks.add(
                    figures.path("commits_resumed").asBoolean()
                            ? "The first peer committed %s s after the orderers' return, and the last after %s s."
                                    .formatted(
                                            Report.cell(figures.path("first_commit_s"), 1),
                                            Report.cell(figures.path("first_commit_at_all_peers_s"), 1))
                            : "Some peers committed nothing after the orderers' return.");
        }
        if (figures.path("stopped_listeners").asInt() > 0) {
            remarks.add(figures.path("stopped_listeners").asInt()
                    + " x a listener stopped, because its stream ended with CANCELLED or without an error");
        }
        if (figures.has("caught_up")) {
            remarks.add("The follower %s in %s s, and used %s %% of the link."
                    .formatted(
                            figures.path("caught_up").asBoolean() ? "caught up" : "did not catch up",
                            Report.cell(figures.path("catch_up_s"), 1),
                            Report.cell(figures.path("link_use_percent"), 0)));
        }
        if (figures.has("level_s")) {
            remarks.add("It also had all newer blocks after %s s, when the link had carried %s bytes."
                    .formatted(Report.cell(figures.path("level_s"), 1), Report.cell(figures.path("link_bytes"), 0)));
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
