package dev.grapevine.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.console.Json;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alert rules and the queries of the dashboard, as Prometheus takes them. */
@Tag("system")
class AlertRulesTest {
    private static final List<String> ALERTS =
            Manifests.one("monitoring/alerts.yml").findValuesAsText("alert");

    @Test
    void eachHasAUnitTestInWhichItFiresAndARowInTheManual() throws IOException {
        assertThat(Manifests.one("monitoring/alerts-test.yml").findParents("exp_alerts"))
                .map(test -> test.get("alertname").asText())
                .containsExactlyInAnyOrderElementsOf(ALERTS);
        assertThat(Files.readString(Path.of("../docs/operate/monitoring.md"))).contains(ALERTS);
    }

    @Test
    void passTheirUnitTests() throws Exception {
        assertPromtoolAccepts("test", "rules", "alerts-test.yml");
    }

    @Test
    void theDashboardsQueriesParse(@TempDir Path folder) throws Exception {
        ObjectNode file = Json.object();
        ArrayNode rules =
                file.putArray("groups").addObject().put("name", "dashboard").putArray("rules");
        for (String query : Manifests.one("monitoring/dashboard.json").findValuesAsText("expr")) {
            rules.addObject()
                    .put("record", "panel" + rules.size())
                    .put("expr", query.replace("$__rate_interval", "1m"));
        }

        assertPromtoolAccepts(
                "check",
                "rules",
                Files.writeString(folder.resolve("rules.yml"), file.toString()).toString());
    }

    private static void assertPromtoolAccepts(String verb, String noun, String file) throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool"))),
                "needs promtool on the path");
        Process promtool = new ProcessBuilder("promtool", verb, noun, file)
                .directory(Manifests.CONFIG.resolve("monitoring").toFile())
                .redirectErrorStream(true)
                .start();

        String said = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(promtool.waitFor()).as(said).isZero();
    }
}
