package dev.grapevine.laboratory.bench.features;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.console.Json;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FeatureReportTest {
    private final FeatureReport report = new FeatureReport();

    @Test
    void aRowHasTheTimesOfOneOperationWithoutAndWithTheCompilers() {
        Cost ours = new Cost(4, Duration.ofMillis(12), Duration.ofMillis(10), Duration.ofMillis(6));
        report.add(row("call", Row.Kind.OPERATION), List.of(ours, cost(2)));

        assertThat(json().at("/rows/0/cpu_ms").asDouble()).isEqualTo(1);
        assertThat(FeatureReport.text(json()))
                .containsPattern("call +3.00 +2.00 +1.50 +1.00 +2.00 +0.50 +2.50 +2.00 +1.25\n");
    }

    @Test
    void theSummaryLeavesOutStartsCommandsAndRowsWithoutAGoFigure() {
        report.add(row("slow", Row.Kind.OPERATION), List.of(cost(16), cost(8)));
        report.add(row("quick", Row.Kind.OPERATION), List.of(cost(1), cost(8)));
        report.add(row("rich query", Row.Kind.OPERATION), List.of(cost(99)));
        report.add(row("start", Row.Kind.START), List.of(cost(99), cost(1)));
        report.add(row("command", Row.Kind.COMMAND), List.of(cost(1), cost(99)));

        assertThat(FeatureReport.text(json())).endsWith("""
                geometric mean  0.50  of 2 rows
                best            0.13  quick
                worst           2.00  slow""");
    }

    @Test
    void aMeanThatWouldLackAFailedRowIsLeftOut() {
        report.add(row("quick", Row.Kind.OPERATION), List.of(cost(1), cost(8)));
        report.fail(row("start", Row.Kind.START), "Go: the peer has exited");
        assertThat(json().has("geometric_mean")).isTrue();

        report.fail(row("range", Row.Kind.OPERATION), "Grapevine: the answer is 9 instead of 10");

        assertThat(FeatureReport.text(json())).contains("range (failed)").doesNotContain("mean");
        assertThat(report.failures()).hasSize(2).last().asString().contains("'range'", "9 instead of 10");
    }

    @Test
    void anOperationWithoutMeasurableCpuTimeFails() {
        report.add(row("quick", Row.Kind.OPERATION), List.of(cost(1), cost(8)));
        report.add(row("free in Go", Row.Kind.OPERATION), List.of(cost(1), cost(0)));
        report.add(row("free here", Row.Kind.OPERATION), List.of(cost(0), cost(1)));

        assertThat(json().has("geometric_mean")).isFalse();
        assertThat(report.failures()).hasSize(2).allMatch(failure -> failure.contains("too small to measure"));
    }

    private JsonNode json() {
        return Json.of(report.figures());
    }

    private static Row row(String name, Row.Kind kind) {
        return new Row(name, kind, 1, stand -> Cost.NONE);
    }

    private static Cost cost(int millis) {
        return new Cost(1, Duration.ofMillis(millis), Duration.ofMillis(millis), Duration.ZERO);
    }
}
