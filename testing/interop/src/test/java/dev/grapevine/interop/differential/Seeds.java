package dev.grapevine.interop.differential;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.lab.CouchDb;
import dev.grapevine.interop.lab.Folders;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs the seeds that the system properties select. A failed seed keeps its files, and does not stop the others. */
final class Seeds {
    private Seeds() {}

    static void run(Testbed testbed, int defaultCount) {
        long first = Long.getLong("differential.seed", 1);
        int count = Integer.getInteger("differential.seeds", defaultCount);
        List<Long> failed = new ArrayList<>();
        for (long seed = first; seed < first + count; seed++) {
            boolean usesCouchDb = seed % 5 == 0
                    && testbed.goProgram.isPresent()
                    && CouchDb.release().isPresent();
            long start = System.nanoTime();
            List<Step> steps = new ArrayList<>();
            try (Run run = new Run(testbed, seed, usesCouchDb)) {
                run.begin();
                while (steps.size() < Integer.getInteger("differential.steps", 8)) {
                    steps.add(run.step());
                }
            } catch (IOException | RuntimeException | AssertionError e) {
                failed.add(seed);
                e.printStackTrace(System.out);
            }
            System.out.printf(
                    "differential: seed %d%s %s after %d s and %s%n",
                    seed,
                    usesCouchDb ? " with CouchDB" : "",
                    failed.contains(seed) ? "FAILED" : "passed",
                    Duration.ofNanos(System.nanoTime() - start).toSeconds(),
                    steps);
            if (!failed.contains(seed)) {
                Folders.delete(testbed.directory.resolve("seed" + seed).resolve("subject"));
            }
        }
        assertThat(failed).as("the seeds that have failed").isEmpty();
    }
}
