package dev.grapevine.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Same seed, same run, to the byte: in any process, on any Java. */
@Tag("slow")
@Tag("full")
class DeterminismTest {
    private static final Path INSTALLED_JAVAS = Path.of("/usr/lib/jvm");
    private static final Path THIS_JAVA = Path.of(System.getProperty("java.home"));

    /** On a newer Java if one is installed. */
    @Test
    void oneSeedGivesTheSameTraceInAnotherProcess() throws IOException, InterruptedException {
        assertThat(traceIn(anotherJava().orElse(THIS_JAVA), 7))
                .matches("[0-9a-f]{64}")
                .isEqualTo(TraceMain.trace(7));
    }

    @Test
    void anotherSeedGivesAnotherTrace() {
        assertThat(TraceMain.trace(8)).isNotEqualTo(TraceMain.trace(7));
    }

    private static Optional<Path> anotherJava() throws IOException {
        if (!Files.isDirectory(INSTALLED_JAVAS)) {
            return Optional.empty();
        }
        try (Stream<Path> found = Files.list(INSTALLED_JAVAS)) {
            return found.filter(java -> Files.isExecutable(java.resolve("bin/java")))
                    .filter(java -> feature(java) > Runtime.version().feature())
                    .sorted()
                    .findFirst();
        }
    }

    private static int feature(Path java) {
        try (Stream<String> lines = Files.lines(java.resolve("release"))) {
            return lines.filter(line -> line.startsWith("JAVA_VERSION="))
                    .map(line -> line.replace("JAVA_VERSION=", "").replace("\"", ""))
                    .mapToInt(version -> Runtime.Version.parse(version).feature())
                    .findFirst()
                    .orElse(0);
        } catch (IOException e) {
            return 0;
        }
    }

    private static String traceIn(Path java, long seed) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(List.of(
                        java.resolve("bin/java").toString(),
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        TraceMain.class.getName(),
                        String.valueOf(seed)))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("exit code of " + java).isZero();
        return output.strip();
    }

    /** Runs one schedule of faults and prints the hash of everything that happened: for a process of its own. */
    static final class TraceMain {
        private TraceMain() {}

        public static void main(String... arguments) {
            System.out.println(trace(Long.parseLong(arguments[0])));
        }

        static String trace(long seed) {
            FaultSchedule schedule = new FaultSchedule(seed);
            schedule.runFaults();
            schedule.converges();
            return schedule.traceHash();
        }
    }
}
