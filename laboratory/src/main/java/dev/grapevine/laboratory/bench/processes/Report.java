package dev.grapevine.laboratory.bench.processes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats the report as a table with a column for each mode. */
public final class Report {
    private static final String UNMEASURED = "-";

    private record Row(String label, String pointer, int decimals) {}

    private static final List<Row> ROWS = Stream.of(
                    List.of(new Row("block size (bytes)", "/block_bytes", 0)),
                    phase("cold"),
                    phase("warm"),
                    List.of(
                            new Row("killed leader: longest delay of each trial (s)", "/killed_leader_s", 1),
                            new Row("frozen leader: longest delay of each trial (s)", "/frozen_leader_s", 1),
                            new Row("start: CPU time (s)", "/start_cpu_s", 2),
                            new Row("start: time to the first answer (s)", "/first_answer_s", 2),
                            new Row("disk space per byte of block", "/disk_per_byte", 2)))
            .flatMap(List::stream)
            .toList();

    private Report() {}

    private static List<Row> phase(String name) {
        String in = "/" + name + "/";
        return List.of(
                new Row(name + ": delay, p50 (ms)", in + "p50_ms", 1),
                new Row(name + ": delay, p99 (ms)", in + "p99_ms", 1),
                new Row(name + ": delay at the far site, p50 (ms)", in + "far_p50_ms", 1),
                new Row(name + ": CPU time per block and peer (ms)", in + "cpu_ms", 1),
                new Row(name + ": busy cores of the machine", in + "busy_cores", 2),
                new Row(name + ": bytes sent per byte needed", in + "sent_per_byte", 2),
                new Row(name + ": crossings of a block to the far site", in + "crossings_out", 2),
                new Row(name + ": crossings of a block from the far site", in + "crossings_back", 2),
                new Row(name + ": anonymous memory per peer (MiB)", in + "anonymous_mib", 0),
                new Row(name + ": peak resident memory per peer (MiB)", in + "peak_mib", 0));
    }

    static String text(JsonNode report) {
        List<Map.Entry<String, JsonNode>> modes =
                List.copyOf(report.path("modes").properties());
        List<List<String>> table = new ArrayList<>();
        table.add(Stream.concat(Stream.of(""), modes.stream().map(Map.Entry::getKey))
                .toList());
        for (Row row : ROWS) {
            List<String> cells = modes.stream()
                    .map(mode -> cell(mode.getValue().at(row.pointer()), row.decimals()))
                    .toList();
            if (!cells.stream().allMatch(UNMEASURED::equals)) {
                table.add(Stream.concat(Stream.of(row.label()), cells.stream()).toList());
            }
        }
        List<String> lines = new ArrayList<>(List.of(heading(report) + line(report), ""));
        table.forEach(row -> lines.add(aligned(row, table)));
        report.path("notes").forEach(note -> lines.add("\n" + note.asText()));
        return String.join("\n", lines);
    }

    /** Returns a sentence for each mode that has failed. */
    public static List<String> failures(JsonNode report) {
        return report.path("modes").properties().stream()
                .filter(mode -> mode.getValue().has("failure"))
                .map(mode -> mode.getValue().path("failure").asText() + " (in the mode " + mode.getKey() + ")")
                .toList();
    }

    private static String heading(JsonNode report) {
        return Stream.of("peers", "cores", "network", "orderer", "transactions_per_block", "blocks_per_s")
                .map(key -> key.replace('_', ' ') + ": " + report.path(key).asText())
                .collect(Collectors.joining(", "));
    }

    /** Returns a further row of a heading, which describes the line between two sites if there is one. */
    public static String line(JsonNode report) {
        JsonNode line = report.path("line");
        return line.isMissingNode()
                ? ""
                : "\nThe line has a round trip of %s ms (measured: %s ms), %s Mbit/s and %s %% loss."
                        .formatted(
                                line.path("round_trip_ms"),
                                line.path("measured_round_trip_ms"),
                                line.path("mbit_per_s"),
                                line.path("loss_percent"));
    }

    /** Formats a number or a list of numbers, and shows a dash for anything else. */
    public static String cell(JsonNode value, int decimals) {
        if (value.isArray()) {
            return IntStream.range(0, value.size())
                    .mapToObj(index -> cell(value.get(index), decimals))
                    .collect(Collectors.joining(" "));
        }
        return value.isNumber() ? String.format(Locale.ROOT, "%,." + decimals + "f", value.asDouble()) : UNMEASURED;
    }

    /** Pads the cells of a row to the widths of the table's columns. */
    public static String aligned(List<String> row, List<List<String>> table) {
        return IntStream.range(0, row.size())
                .mapToObj(column -> {
                    int width = table.stream()
                            .mapToInt(each -> each.get(column).length())
                            .max()
                            .orElseThrow();
                    String padding = " ".repeat(width - row.get(column).length());
                    return column == 0 ? row.get(column) + padding : padding + row.get(column);
                })
                .collect(Collectors.joining("   "));
    }
}
