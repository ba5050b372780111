package dev.grapevine.structure;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.Checkout;
import dev.grapevine.proto.metrics.Metric;
import dev.grapevine.proto.metrics.MetricCatalogue;
import dev.grapevine.proto.metrics.MetricSection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Compares the manual's metric reference with the declarations, and rewrites it with {@code -Dgenerate=true}. */
class MetricReferenceTest {
    private static final Path PAGE = Checkout.path("docs/monitoring.md");
    private static final String BEGIN = "<!-- Generated from dev.grapevine.proto.metrics by MetricReferenceTest. -->\n";
    private static final String END = "\n<!-- End of the generated part. -->";

    @Test
    void isUpToDate() throws IOException {
        String page = Files.readString(PAGE);
        assertThat(page).contains(BEGIN, END);
        String expected = page.substring(0, page.indexOf(BEGIN))
                + MetricCatalogue.SECTIONS.stream()
                        .map(MetricReferenceTest::table)
                        .collect(joining("", BEGIN, ""))
                + page.substring(page.indexOf(END));
        if (Boolean.getBoolean("generate")) {
            Files.writeString(PAGE, expected);
        }

        assertThat(PAGE)
                .as("run this test with -Dgenerate=true to update the page")
                .usingCharset("UTF-8")
                .hasContent(expected);
    }

    private static String table(MetricSection section) {
        return "\n### " + section.title() + "\n\n| name | type | labels | meaning |\n|---|---|---|---|\n"
                + section.metrics().stream().map(MetricReferenceTest::row).collect(joining());
    }

    private static String row(Metric<?> metric) {
        String type = metric.kind().name() + (metric.alsoInFabric() ? "" : "†");
        String labels =
                metric.labels().stream().map(label -> " `" + label + "`").collect(joining(","));
        return "| `" + metric.name() + "` | " + type + " |" + labels + " | " + metric.description() + " |\n";
    }
}
