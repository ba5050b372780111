package dev.grapevine.structure;

import static java.util.stream.Collectors.joining;

import dev.grapevine.base.Checkout;
import dev.grapevine.proto.metrics.Metric;
import dev.grapevine.proto.metrics.MetricCatalogue;
import dev.grapevine.proto.metrics.MetricSection;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Compares the manual's metric reference with the declarations, and rewrites it with {@code -Dgenerate=true}. */
class MetricReferenceTest {
    private static final Path PAGE = Checkout.path("docs/reference/metrics.md");
    private static final String BEGIN = "<!-- Generated from dev.grapevine.proto.metrics by MetricReferenceTest. -->\n";

    @Test
    void isUpToDate() throws IOException {
        GeneratedText.assertPart(
                PAGE,
                BEGIN,
                MetricCatalogue.SECTIONS.stream()
                        .map(MetricReferenceTest::table)
                        .collect(joining()));
    }

    private static String table(MetricSection section) {
        return "\n## " + section.title() + "\n\n| name | type | labels | meaning |\n|---|---|---|---|\n"
                + section.metrics().stream().map(MetricReferenceTest::row).collect(joining());
    }

    private static String row(Metric<?> metric) {
        String type = metric.kind().name() + (metric.alsoInFabric() ? "" : "†");
        String labels =
                metric.labels().stream().map(label -> " `" + label + "`").collect(joining(","));
        return "| `" + metric.name() + "` | " + type + " |" + labels + " | " + metric.description() + " |\n";
    }
}
