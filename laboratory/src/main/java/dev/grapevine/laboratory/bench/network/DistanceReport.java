package dev.grapevine.laboratory.bench.network;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.ImmutableMap;
import com.google.common.math.Quantiles;
import dev.grapevine.laboratory.bench.rig.Report;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Collects the figures of one mode's runs, and formats those of all modes as a table. */
final class DistanceReport {
    enum Figure {
        FIRST_CHANNEL_MB_PER_S("catching up from the orderer, first channel (MB/s)", 1),
        TENTH_CHANNEL_MB_PER_S("catching up from the orderer, tenth channel (MB/s)", 1),
        PEER_MB_PER_S("catching up from a peer (MB/s)", 1),
        PEER_BYTES_PERCENT("catching up from a peer: bytes on the line (%)", 0),
        WORST_LAG_S("4 MB/s of blocks: the follower's worst lag (s)", 2),
        LAG_BYTES_PERCENT("4 MB/s of blocks: bytes on the line (%)", 0),
        PUSHES_FAILED("private writes: failed, of " + DistanceRun.PUSHES, 0),
        RECOVERY_S("private writes: time until a later one commits (s)", 1);

        private final String label;
        private final int decimals;

        Figure(String label, int decimals) {
            this.label = label;
            this.decimals = decimals;
        }

        private String key() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Map<Figure, List<Double>> runs = new EnumMap<>(Figure.class);
    private final Map<String, Object> notes = new LinkedHashMap<>();

    void add(Figure figure, double value) {
        runs.computeIfAbsent(figure, first -> new ArrayList<>()).add(value);
    }

    /** Keeps the first text of all runs for a key. */
    void note(String key, String text) {
        notes.putIfAbsent(key, text);
    }

    Map<String, Object> figures() {
        Map<String, Object> figures = new LinkedHashMap<>();
        runs.forEach((figure, values) -> figures.put(
                figure.key(), ImmutableMap.of("median", Quantiles.median().compute(values), "runs", values)));
        figures.putAll(notes);
        return figures;
    }

    static String text(JsonNode report) {
        List<List<String>> table = new ArrayList<>(List.of(new ArrayList<>(List.of("median (runs)"))));
        report.path("modes").fieldNames().forEachRemaining(table.get(0)::add);
        for (Figure figure : Figure.values()) {
            List<String> row = new ArrayList<>(List.of(figure.label));
            report.path("modes").forEach(mode -> row.add(cell(mode.path(figure.key()), figure.decimals)));
            if (report.path("modes").findValue(figure.key()) != null) {
                table.add(row);
            }
        }
        List<String> lines = new ArrayList<>();
        lines.add("cores: %s, orderer: %s%s\n"
                .formatted(report.path("cores"), report.path("orderer").asText(), Report.line(report)));
        lines.addAll(Report.aligned(table));
        report.path("modes").properties().stream()
                .filter(mode -> mode.getValue().has("first_failure"))
                .forEach(mode -> lines.add("\nThe first failed write of " + mode.getKey() + " was "
                        + mode.getValue().path("first_failure").asText()));
        return String.join("\n", lines);
    }

    private static String cell(JsonNode figure, int decimals) {
        JsonNode runs = figure.path("runs");
        return Report.cell(figure.path("median"), decimals)
                + (runs.size() > 1 ? " (" + Report.cell(runs, decimals) + ")" : "");
    }
}
