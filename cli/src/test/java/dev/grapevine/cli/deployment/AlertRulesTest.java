package dev.grapevine.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The alert rules in config/monitoring. */
class AlertRulesTest {
    private static final List<String> ALERTS =
            Manifests.one("monitoring/alerts.yml").findValuesAsText("alert");

    @Test
    void eachHasAUnitTestInWhichItFiresAndARowInTheManual() throws IOException {
        assertThat(Manifests.one("monitoring/alerts-test.yml").findParents("exp_alerts"))
                .map(test -> test.get("alertname").asText())
                .containsExactlyInAnyOrderElementsOf(ALERTS);
        assertThat(Files.readString(Path.of("../docs/monitoring.md"))).contains(ALERTS);
    }

    @Test
    void passTheirUnitTests() throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, "promtool"))),
                "needs promtool on the path");
        Process promtool = new ProcessBuilder("promtool", "test", "rules", "alerts-test.yml")
                .directory(Manifests.CONFIG.resolve("monitoring").toFile())
                .redirectErrorStream(true)
                .start();

        String said = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(promtool.waitFor()).as(said).isZero();
    }
}
