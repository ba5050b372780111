import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Repeats tests for testing/shake. The arguments are the mode, the seed, the rounds, the tags and the classes. */
public class Shake implements TestExecutionListener {
    final PrintStream out = System.out;
    final Map<String, long[]> begun = new HashMap<>();
    int round, tests, failures;

    public static void main(String[] args) throws Exception {
        List<String> wanted = args.length > 4 ? List.of(args).subList(4, args.length) : List.of(".*");
        PostDiscoveryFilter named =
                test -> FilterResult.includedIf(test.getSource().orElse(null) instanceof MethodSource m
                        && wanted.stream()
                                .anyMatch(
                                        w -> (m.getClassName().replaceAll(".*\\.|\\$.*", "") + "#" + m.getMethodName())
                                                .matches(w.contains("#") ? w : "(" + w + ")#.*")));
        Shake listener = new Shake();
        for (listener.round = 1; listener.round <= Integer.parseInt(args[2]); listener.round++) {
            Launcher launcher = LauncherFactory.create();
            TestPlan plan = launcher.discover(LauncherDiscoveryRequestBuilder.request()
                    .selectors(DiscoverySelectors.selectClasspathRoots(
                            Set.of(Path.of("target/test-classes").toAbsolutePath())))
                    .filters(named, TagFilter.includeTags(args[3]))
                    .configurationParameter("junit.jupiter.execution.timeout.default", "10m")
                    .build());
            launcher.execute(plan, listener);
        }
        listener.out.printf(
                "shake: %d of %d tests failed (mode %s, seed %s)%n",
                listener.failures, listener.tests, args[0], args[1]);
        System.exit(listener.tests == 0 && listener.failures == 0 ? 3 : Math.min(listener.failures, 1));
    }

    /** Returns the milliseconds on the clock, and those of CPU time in this process and in its ended children. */
    static long[] now() {
        try {
            String[] stat = Files.readString(Path.of("/proc/self/stat")).split(" ");
            return new long[] {
                System.nanoTime() / 1_000_000,
                10 * Arrays.stream(stat, 13, 17).mapToLong(Long::parseLong).sum()
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        begun.put(test.getUniqueId(), now());
        System.setProperty("shake.test", test.getUniqueId() + round);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        TestSource source = test.getSource().orElse(null);
        String name = (source instanceof MethodSource m
                        ? m.getClassName() + "#" + m.getMethodName()
                        : source instanceof ClassSource c ? c.getClassName() : test.getDisplayName())
                .replaceAll(".*\\.", "");
        long[] start = begun.remove(test.getUniqueId()), end = now();
        tests += test.isTest() ? 1 : 0;
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            failures++;
            out.println("shake: FAILED in round " + round + ": " + name);
            StringWriter trace = new StringWriter();
            result.getThrowable().ifPresent(e -> e.printStackTrace(new PrintWriter(trace)));
            trace.toString()
                    .lines()
                    .filter(line -> !line.matches("\\s+at (org\\.junit|java\\.base|org\\.assertj|Shake).*"))
                    .limit(40)
                    .forEach(line -> out.println("    " + line));
            if (Boolean.getBoolean("shake.first")) {
                System.exit(1);
            }
        }
        if (source instanceof ClassSource && !name.contains("$")) {
            out.printf(
                    Locale.ROOT,
                    "shake: %s took %.1f s, with %.1f s of CPU time%n",
                    name,
                    (end[0] - start[0]) / 1e3,
                    (end[1] - start[1]) / 1e3);
        }
    }
}
