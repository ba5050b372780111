package dev.grapevine.cli.warmup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;

/** What Linux reports about the processors that this process may use. */
final class Processors {
    /** Linux reports CPU times in this unit on every architecture that Java runs on. */
    private static final double TICKS_PER_SECOND = 100;

    private static final String ALLOWED = "Cpus_allowed_list:";
    private static final int IDLE = 4;
    private static final int IO_WAIT = 5;

    /** The positions of the user and the system time, counted from the end of the command's name. */
    private static final int USER = 11;

    private static final int SYSTEM = 12;

    private final Path root;
    private final BitSet allowed = new BitSet();

    /**
     * The CPU times so far, in seconds.
     *
     * @param idle of all allowed processors together
     * @param own of this process
     */
    record Times(double idle, double own) {}

    /**
     * Reads which processors are allowed.
     *
     * @param root has {@code proc} and {@code sys}
     * @throws IOException if this is not Linux
     */
    Processors(Path root) throws IOException {
        this.root = root;
        for (String line : Files.readAllLines(root.resolve("proc/self/status"))) {
            if (line.startsWith(ALLOWED)) {
                for (String range : line.substring(ALLOWED.length()).trim().split(",", -1)) {
                    String[] ends = range.split("-", -1);
                    allowed.set(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1]) + 1);
                }
            }
        }
    }

    int count() {
        return allowed.cardinality();
    }

    Times times() throws IOException {
        long idle = 0;
        for (String line : Files.readAllLines(root.resolve("proc/stat"))) {
            if (line.startsWith("cpu") && !line.startsWith("cpu ")) {
                String[] fields = line.substring("cpu".length()).split(" ", -1);
                if (allowed.get(Integer.parseInt(fields[0]))) {
                    idle += Long.parseLong(fields[IDLE]) + Long.parseLong(fields[IO_WAIT]);
                }
            }
        }
        String process = Files.readString(root.resolve("proc/self/stat"));
        String[] own = process.substring(process.lastIndexOf(')') + 2).split(" ", -1);
        return new Times(
                idle / TICKS_PER_SECOND, (Long.parseLong(own[USER]) + Long.parseLong(own[SYSTEM])) / TICKS_PER_SECOND);
    }

    /** Returns the lowest CPU quota of this process's control group and its visible parents, in cores. Without a quota, it is infinite. */
    double quota() throws IOException {
        double cores = Double.POSITIVE_INFINITY;
        for (Path group : ControlGroups.of(root, "cpu")) {
            cores = Math.min(cores, quotaOf(group));
        }
        return cores;
    }

    private static double quotaOf(Path group) throws IOException {
        String quotaAndPeriod = "max";
        if (Files.exists(group.resolve("cpu.max"))) {
            quotaAndPeriod = Files.readString(group.resolve("cpu.max"));
        } else if (Files.exists(group.resolve("cpu.cfs_quota_us"))) {
            quotaAndPeriod = Files.readString(group.resolve("cpu.cfs_quota_us"))
                    + Files.readString(group.resolve("cpu.cfs_period_us"));
        }
        String[] words = quotaAndPeriod.split("\\s+", -1);
        return words[0].equals("max") || words[0].equals("-1")
                ? Double.POSITIVE_INFINITY
                : Double.parseDouble(words[0]) / Double.parseDouble(words[1]);
    }
}
