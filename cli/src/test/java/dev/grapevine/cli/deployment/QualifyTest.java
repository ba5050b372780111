package dev.grapevine.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code testing/qualify} with one part, whose two jobs are shell files that each test writes. */
@EnabledOnOs(OS.LINUX)
@Tag("system")
@Tag("full")
class QualifyTest {
    private static final String PARTS = """
            all_parts=(trial) java=true
            missing_for() { . target/needs; }
            builds_for() { :; }
            jobs_of() { printf '%s\\n' first second; }
            run_job() { . "target/$2"; }
            reports() { printf '<testcase name="works" classname="%s">\\n%s\\n</testcase>\\n' "$1" "${2:-}" >"$out/reports/all.xml"; }
            """;

    private Path checkout;

    @BeforeEach
    void createCheckout(@TempDir Path directory) throws Exception {
        checkout = directory.resolve("my checkout");
        Path scripts = Files.createDirectories(checkout.resolve("testing/qualification"));
        Files.copy(Checkout.path("testing/qualify"), checkout.resolve("testing/qualify"));
        for (String name : List.of("jobs", "needs", "judge.awk", "table.awk")) {
            Files.copy(Checkout.path("testing/qualification/" + name), scripts.resolve(name));
        }
        Files.writeString(scripts.resolve("parts"), PARTS);
        Files.writeString(scripts.resolve("skips"), "trial ExcusedTest A reason.\nother PlainTest A reason.\n");
        run(
                0,
                List.of(
                        "sh",
                        "-c",
                        "mkdir target && touch pom.xml target/needs && echo target >.gitignore && git init && git add ."));
        write("first", "reports PlainTest");
        write("second", "reports ExcusedTest '<skipped/>'");
    }

    @Test
    void theTableCountsPassedAndExcusedTests() throws Exception {
        assertThat(qualify(0)).containsIgnoringWhitespaces("| trial | passed | 2 of 2 | 1 | 1 | 0 |");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            reports PlainTest '<skipped><![CDATA[no HSM]]></skipped>' | skipped: PlainTest.works: no HSM
            reports PlainTest '  <skipped message="no HSM"/>'         | skipped: PlainTest.works: no HSM
            reports ExcusedTest '<failure message="wrong"/>'          | failed: ExcusedTest.works: wrong
            reports PlainTest '<error message="broken"/>'             | failed: PlainTest.works: broken
            touch "$out/reports/all.xml"                              | No test has run.
            echo early; false; reports PlainTest                      | early
            echo changed >pom.xml                                     | The sources have changed
            """)
    void aJobFailsWithItsCause(String job, String cause) throws Exception {
        write("second", job);

        assertThat(qualify(1, "trial/second")).contains(cause, "These jobs have not passed: trial/second");
    }

    @Test
    void aMissingProgramStopsTheRunAndNamesItsPackage() throws Exception {
        write("needs", "debian sh no-such-program:its-package");

        assertThat(qualify(2))
                .contains("no-such-program is missing: apt-get install 'its-package'")
                .doesNotContain("starts");
    }

    @Test
    void onlyWhatHasNotPassedWithTheseSourcesRunsAgain() throws Exception {
        write("second", "false");
        qualify(1);
        write("second", "reports PlainTest");

        assertThat(qualify(0)).doesNotContain("trial/first").containsIgnoringWhitespaces("| 2 of 2 | 2 | 0 | 1 |");
        assertThat(qualify(0, "--again")).contains("starts trial/first");
        Files.writeString(checkout.resolve("New.java"), "");
        assertThat(qualify(0)).contains("starts trial/first");
    }

    @Test
    void anInterruptionEndsTheRunningJobAndForgetsItsEarlierResult() throws Exception {
        qualify(0);
        write("second", "kill $$; sleep infinity");
        assertThat(qualify(130, "--again", "trial/second")).contains("interrupted");
        write("second", "true");

        assertThat(qualify(0)).contains("starts trial/second").doesNotContain("trial/first");
    }

    private void write(String name, String commands) throws IOException {
        Files.writeString(checkout.resolve("target/" + name), commands);
    }

    private String qualify(int exitCode, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(
                List.of("env", "GRAPEVINE_CACHE=target/cache", "bash", "testing/qualify", "--jobs", "2"));
        command.addAll(List.of(arguments));
        return run(exitCode, command);
    }

    private String run(int exitCode, List<String> command) throws Exception {
        Process process = new ProcessBuilder(command)
                .directory(checkout.toFile())
                .redirectErrorStream(true)
                .start();
        String output = String.join("\n", process.inputReader().lines().toList());
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output;
    }
}
