package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import dev.grapevine.node.metrics.PrometheusMeters;
import org.junit.jupiter.api.Test;

class LogMetricsTest {
    @Test
    void countsEntriesButNoQueriesOfTheLevel() {
        PrometheusMeters meters = new PrometheusMeters();
        LoggerContext context = new LoggerContext();
        context.addTurboFilter(new LogMetrics(meters, () -> Level.INFO));
        Logger quiet = context.getLogger("quiet");
        quiet.setLevel(Level.WARN);

        quiet.debug("below every logger's level");
        quiet.info("checked");
        quiet.warn("written: {}", quiet.isWarnEnabled());

        assertThat(meters.scrape().lines().filter(line -> !line.startsWith("#")))
                .containsExactly(
                        "logging_entries_checked{level=\"info\"} 1",
                        "logging_entries_checked{level=\"warn\"} 1",
                        "logging_entries_written{level=\"warn\"} 1");
    }
}
