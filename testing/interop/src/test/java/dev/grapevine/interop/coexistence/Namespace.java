package dev.grapevine.interop.coexistence;

import dev.grapevine.base.ChildJvm;
import dev.grapevine.interop.lab.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs a {@link Scenario} with its own network and process IDs. The lab's ports are free there, and no process outlives the run. */
final class Namespace {
    private static final Duration LIMIT = Duration.ofMinutes(25);
    private static final Pattern TIMES = Pattern.compile("(\\d+)m([\\d.]+)s");

    /** Go peers need an address other than loopback. The shell inherits all orphans, so its last line has the CPU time of the whole run. */
    private static final List<String> WRAPPER = List.of(
            "setpriv",
            "--pdeathsig=KILL",
            "unshare",
            "--net",
            "--pid",
            "--mount-proc",
            "--kill-child",
            "bash",
            "-c",
            "ip link set lo up && ip addr add 10.77.0.1/32 dev lo && \"$@\"; LC_ALL=C; times",
            "run");

    private Namespace() {}

    /** An outcome, and what the run has cost. */
    record Report(Outcome outcome, Duration elapsed, double cpuSeconds) {
        @Override
        public String toString() {
            return "%s (%d s, %.0f s of CPU time)".formatted(outcome, elapsed.toSeconds(), cpuSeconds);
        }
    }

    static Report run(Plan plan, Workspace workspace) {
        Folders.delete(workspace.network(plan));
        long start = System.nanoTime();
        try {
            Process process = command(plan, workspace)
                    .redirectErrorStream(true)
                    .redirectOutput(workspace.journal(plan).toFile())
                    .start();
            process.onExit()
                    .completeOnTimeout(process, LIMIT.toSeconds(), TimeUnit.SECONDS)
                    .join()
                    .destroyForcibly();
            return new Report(
                    Outcome.read(workspace.outcome(plan)),
                    Duration.ofNanos(System.nanoTime() - start),
                    cpuSeconds(workspace.journal(plan)));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run " + plan, e);
        }
    }

    private static ProcessBuilder command(Plan plan, Workspace workspace) {
        ChildJvm jvm = ChildJvm.of(Scenario.class)
                .logging()
                .under(WRAPPER)
                .options(
                        "-Xmx192m",
                        "-XX:CompileThresholdScaling=5",
                        "-Dfabric.bin=" + System.getProperty(plan.fabric3() ? "fabric.bin.newer" : "fabric.bin"),
                        "-Dfabric.work=" + workspace.directory(),
                        "-Dinterop.go=" + (plan.member() == MemberKind.GO));
        Stream.of("fabric.lab", "coexistence.limit")
                .filter(key -> System.getProperty(key) != null)
                .forEach(key -> jvm.options("-D" + key + "=" + System.getProperty(key)));
        ProcessBuilder builder = jvm.builder(Long.toString(plan.seed()));
        // Go's scheduler and collector then take less CPU time in processes that mostly wait.
        builder.environment().putAll(Map.of("GOMAXPROCS", "1", "GOGC", "300"));
        return builder;
    }

    private static double cpuSeconds(Path journal) throws IOException {
        String last = Files.readString(journal).lines().reduce("", (earlier, later) -> later);
        return TIMES.matcher(last)
                .results()
                .mapToDouble(time -> 60 * Double.parseDouble(time.group(1)) + Double.parseDouble(time.group(2)))
                .sum();
    }
}
