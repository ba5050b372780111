package dev.grapevine.laboratory.bench.features;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.laboratory.bench.rig.Report;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the rows' costs, and summarises the ratios of their CPU times. */
final class FeatureReport {
    private static final List<String> HEADINGS = List.of(
            "milliseconds for one operation", "wall", "Go", "ratio", "CPU", "Go", "ratio", "with JIT", "Go", "ratio");
    private static final List<Map.Entry<String, ToDoubleFunction<Cost>>> MEASURES = List.of(
            Map.entry("wall", Cost::wallMillis),
            Map.entry("cpu", Cost::cpuMillis),
            Map.entry("cpu_with_jit", Cost::cpuWithJitMillis));

    private record Ratio(String name, double value) {
        Map<String, Object> figures() {
            return Map.of("name", name, "cpu_ratio", value);
        }
    }

    private final List<Map<String, Object>> rows = new ArrayList<>();
    private final List<Ratio> ratios = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private boolean meanLacksARow;

    /** Adds Grapevine's cost, and the Go peer's if there is a second one. */
    void add(Row row, List<Cost> costs) {
        boolean isCompared = row.kind() == Row.Kind.OPERATION && costs.size() > 1;
        if (isCompared && costs.stream().anyMatch(cost -> cost.cpuMillis() <= 0)) {
            fail(row, "Its CPU time is too small to measure; raise --scale.");
            return;
        }
        Map<String, Object> figures = begin(row);
        for (Map.Entry<String, ToDoubleFunction<Cost>> measure : MEASURES) {
            double ours = measure.getValue().applyAsDouble(costs.getFirst());
            figures.put(measure.getKey() + "_ms", ours);
            if (costs.size() > 1) {
                double theirs = measure.getValue().applyAsDouble(costs.getLast());
                figures.put("go_" + measure.getKey() + "_ms", theirs);
                if (theirs > 0) {
                    figures.put(measure.getKey() + "_ratio", ours / theirs);
                }
            }
        }
        if (isCompared) {
            ratios.add(new Ratio(
                    row.name(), costs.getFirst().cpuMillis() / costs.getLast().cpuMillis()));
        }
    }

    void fail(Row row, String reason) {
        begin(row).put("failure", reason);
        meanLacksARow |= row.kind() == Row.Kind.OPERATION;
        failures.add("The row '" + row.name() + "' has failed. " + reason);
    }

    private Map<String, Object> begin(Row row) {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("name", row.name());
        figures.put("kind", row.kind().name().toLowerCase(Locale.ROOT));
        rows.add(figures);
        return figures;
    }

    List<String> failures() {
        return failures;
    }

    /** A mean that lacks a failed row would mislead, so it is left out then. */
    Map<String, Object> figures() {
        Map<String, Object> report = new LinkedHashMap<>();
        report.put("rows", rows);
        if (!meanLacksARow && !ratios.isEmpty()) {
            List<Ratio> sorted = ratios.stream()
                    .sorted(Comparator.comparingDouble(Ratio::value))
                    .toList();
            double logarithms = ratios.stream()
                    .mapToDouble(ratio -> Math.log(ratio.value()))
                    .sum();
            report.put("compared_rows", ratios.size());
            report.put("geometric_mean", Math.exp(logarithms / ratios.size()));
            report.put("best", sorted.getFirst().figures());
            report.put("worst", sorted.getLast().figures());
        }
        return report;
    }

    static String text(JsonNode report) {
        List<List<String>> table = new ArrayList<>(List.of(HEADINGS));
        report.path("rows").forEach(row -> table.add(cells(row)));
        List<String> lines = new ArrayList<>(Report.aligned(table));
        if (report.has("geometric_mean")) {
            lines.add("");
            lines.add("CPU time against Go's, without the JIT compilers, starts and commands:");
            lines.add("geometric mean  " + figure(report.path("geometric_mean")) + "  of "
                    + report.path("compared_rows") + " rows");
            for (String end : List.of("best", "worst")) {
                JsonNode row = report.path(end);
                lines.add("%-14s  %s  %s"
                        .formatted(
                                end,
                                figure(row.path("cpu_ratio")),
                                row.path("name").asText()));
            }
        }
        return lines.stream().map(String::stripTrailing).collect(Collectors.joining("\n"));
    }

    private static List<String> cells(JsonNode row) {
        Stream<String> figures = MEASURES.stream()
                .map(Map.Entry::getKey)
                .flatMap(name -> Stream.of(name + "_ms", "go_" + name + "_ms", name + "_ratio"))
                .map(key -> figure(row.path(key)));
        String name = row.path("name").asText() + (row.has("failure") ? " (failed)" : "");
        return Stream.concat(Stream.of(name), figures).toList();
    }

    private static String figure(JsonNode number) {
        if (!number.isNumber()) {
            return "";
        }
        double value = number.asDouble();
        return value >= 100
                ? String.format(Locale.ROOT, "%.0f", value)
                : value >= 10 ? String.format(Locale.ROOT, "%.1f", value) : String.format(Locale.ROOT, "%.2f", value);
    }
}
