package dev.grapevine.simulation.report;

import dev.grapevine.simulation.run.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Writes the page. */
public final class HtmlReport {
    private static final double KILO = 1e3;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final int FAULTS = 40;
    private static final int POINTS = 400;

    private HtmlReport() {}

    /**
     * Writes a page about an outcome into a folder, which is made if need be.
     *
     * @return the page's file
     * @throws IOException if it cannot be written
     */
    public static Path write(Outcome outcome, Path folder) throws IOException {
        Files.createDirectories(folder);
        Path file = folder.resolve(String.format(
                Locale.ROOT,
                "%s-%d%s-seed-%d.html",
                outcome.scenario(),
                outcome.peers(),
                outcome.baseline() ? "-fabric" : "",
                outcome.seed()));
        return Files.writeString(file, page(outcome));
    }

    static String page(Outcome outcome) throws IOException {
        return template()
                .replace("{{scenario}}", escape(outcome.scenario()))
                .replace("{{subject}}", escape(subject(outcome)))
                .replace("{{verdict}}", verdict(outcome))
                .replace("{{tiles}}", tiles(outcome))
                .replace("{{data}}", data(outcome.plots()))
                .replace("{{trace}}", outcome.traceHash());
    }

    /** The numbers that the page's script draws: milliseconds, seconds and kilobytes a second. */
    private static String data(Outcome.Plots plots) {
        double seconds = plots.length().toMillis() / KILO;
        List<String> faults = plots.incidents().stream()
                .limit(FAULTS)
                .map(fault -> "[\"%s\", %s, %s]"
                        .formatted(
                                escape(fault.what()),
                                fault.from().toMillis() / KILO,
                                fault.until().toMillis() / KILO))
                .toList();
        return "{seconds: %s, any: %s, last: %s, blocks: %s, sent: %s, faults: %s}"
                .formatted(
                        seconds,
                        millis(quantiles(plots.times())),
                        millis(quantiles(plots.lastTimes())),
                        millis(plots.lastTimes()),
                        plots.sent().stream()
                                .map(bytes -> bytes / KILO / seconds)
                                .toList(),
                        faults);
    }

    private static List<Double> millis(List<Long> nanos) {
        return nanos.stream().map(time -> time / NANOS_PER_MILLI).toList();
    }

    /** So many of the values that a curve through them looks like one through all, ascending. */
    private static List<Long> quantiles(List<Long> values) {
        List<Long> sorted = values.stream().sorted().toList();
        int points = Math.min(POINTS, sorted.size());
        return IntStream.rangeClosed(1, points)
                .mapToObj(point -> sorted.get((int) ((long) point * sorted.size() / points) - 1))
                .toList();
    }

    private static String template() throws IOException {
        try (InputStream stream = HtmlReport.class.getResourceAsStream("report.html")) {
            if (stream == null) {
                throw new IllegalStateException("the report's template is missing from the module");
            }
            return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static String subject(Outcome outcome) {
        return String.format(
                Locale.ROOT,
                "%,d %speers, seed %d, %d blocks, %d s simulated",
                outcome.peers(),
                outcome.baseline() ? "modelled Go " : "",
                outcome.seed(),
                outcome.blocks(),
                outcome.simulated().toSeconds());
    }

    private static String verdict(Outcome outcome) {
        if (outcome.isSound()) {
            return "<p class=\"good\">Every invariant held: no fork, no gap, everything delivered, one"
                    + " leader.</p>";
        }
        StringBuilder list = new StringBuilder("<ul class=\"bad\">");
        outcome.violations()
                .forEach(violation ->
                        list.append("<li>").append(escape(violation)).append("</li>"));
        return list.append("</ul>").toString();
    }

    private static String tiles(Outcome outcome) {
        StringBuilder tiles = new StringBuilder();
        tile(tiles, "%.0f ms", outcome.lastPeer().p50(), "to the last peer, median block");
        tile(tiles, "%.0f ms", outcome.lastPeer().max(), "to the last peer, slowest block");
        tile(tiles, "%.0f ms", outcome.deliver().p50(), "to a peer, median");
        tile(tiles, "%.0f ms", outcome.deliver().p99(), "to a peer, p99");
        tile(tiles, "%.2f", outcome.amplification(), "bytes sent per block byte needed");
        tile(tiles, "%.2f", outcome.fairness(), "busiest peer's traffic relative to the mean");
        tile(tiles, "%.1f KB/s", outcome.idle().bytes() / KILO, "sent by an idle peer");
        tile(tiles, "%.0f", (double) outcome.falseAlarms(), "false alarms");
        if (outcome.detection().n() > 0) {
            tile(tiles, "%.1f s", outcome.detection().max() / KILO, "until the last peer detected a failure");
        }
        if (outcome.recovery().n() > 0) {
            tile(tiles, "%.1f s", outcome.recovery().max() / KILO, "until the last peer had caught up");
        }
        return tiles.toString();
    }

    private static void tile(StringBuilder tiles, String format, double value, String what) {
        tiles.append("<div class=\"tile\"><b>")
                .append(String.format(Locale.ROOT, format, value))
                .append("</b><span>")
                .append(what)
                .append("</span></div>");
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }
}
