package dev.grapevine.laboratory.bench.rig;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Output;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The parts that the reports of all benchmarks with modes share. */
public final class Report {
    public static final String UNMEASURED = "-";

    private Report() {}

    /**
     * A row or column of a table.
     *
     * @param field the name of a JSON field, or the path to a nested one
     */
    public record Figure(String label, String field, int decimals) {
        public String cell(JsonNode figures) {
            return Report.cell(figures.at("/" + field), decimals);
        }
    }

    /** Measures one mode, and adds each phase's figures when it ends. */
    public interface OfMode {
        void measure(Mode mode, Map<String, Object> figures) throws IOException;
    }

    /** Measures the modes one after the other. A mode that fails has a {@code failure} beside the figures of its completed phases. */
    public static Map<String, Object> ofModes(List<Mode> modes, OfMode measurement) throws IOException {
        Map<String, Object> results = new LinkedHashMap<>();
        for (Mode mode : modes) {
            Map<String, Object> figures = new LinkedHashMap<>();
            results.put(mode.toString(), figures);
            try {
                measurement.measure(mode, figures);
            } catch (CommandFailure e) {
                figures.put("failure", String.valueOf(e.getMessage()));
            }
        }
        return results;
    }

    /** Returns a consumer that remarks each text with the seconds since this call. */
    public static Consumer<String> progress(Output output) {
        long start = System.nanoTime();
        return text -> output.remark(
                "grapevine: [" + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s] " + text);
    }

    /** Returns a sentence for each mode that has failed. */
    public static List<String> failures(JsonNode report) {
        return report.path("modes").properties().stream()
                .filter(mode -> mode.getValue().has("failure"))
                .map(mode -> mode.getValue().path("failure").asText() + " (in the mode " + mode.getKey() + ")")
                .toList();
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

    /** Returns the rows of a table, with the cells padded to the widths of their columns. */
    public static List<String> aligned(List<List<String>> table) {
        return table.stream().map(row -> aligned(row, table)).toList();
    }

    private static String aligned(List<String> row, List<List<String>> table) {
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
