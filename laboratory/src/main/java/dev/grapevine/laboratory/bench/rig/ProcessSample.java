package dev.grapevine.laboratory.bench.rig;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The counters of a peer's process at one moment. What only Linux reports is 0 or absent elsewhere. */
public final class ProcessSample {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double NANOS_PER_MICRO = 1e3;
    private static final long NANOS_PER_TICK = 10_000_000;
    private static final double KB = 1e3;
    private static final double MIB = 1 << 20;
    private static final double KIB_PER_MIB = 1024;

    /** In a thread's {@code stat}, the user time and the system time follow this many fields after the name. */
    private static final int FIELDS_BEFORE_TIMES = 11;

    private static final String COMPILERS = "C[12] Compiler.*";

    /** The figures for threads, with a pattern for their names. Linux keeps 15 characters of a name, and a Go peer names no thread. */
    private static final List<Map.Entry<String, String>> THREADS = List.of(
            Map.entry("commit_us", "ledger-" + ValidChains.FIRST),
            Map.entry("compaction_us", "rocksdb:(low|bottom).*"),
            Map.entry("flush_us", "rocksdb:high.*"),
            Map.entry("gc_us", "VM Thread|GC Thread.*|G1 .*|Z(Worker|Driver).*|Shenandoah.*"),
            Map.entry("jit_us", COMPILERS));

    private final long nanos = System.nanoTime();
    private final long generatorNanos = cpuNanos(ProcessHandle.current());
    private final long cpuNanos;
    private final Map<String, ThreadTime> threads = new HashMap<>();
    private final List<String> io;
    private final List<String> status;

    private record ThreadTime(String name, long nanos) {}

    public ProcessSample(ProcessHandle process) {
        Path directory = Path.of("/proc", String.valueOf(process.pid()));
        cpuNanos = cpuNanos(process);
        io = lines(directory.resolve("io"));
        status = lines(directory.resolve("status"));
        children(directory.resolve("task").toFile())
                .forEach(task -> lines(task.toPath().resolve("stat"))
                        .forEach(stat -> threads.put(task.getName(), threadTime(task.toPath(), stat))));
    }

    private static long cpuNanos(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    /** The scheduler counts nanoseconds, unless the kernel was built without its statistics. */
    private static ThreadTime threadTime(Path task, String stat) {
        long nanos = lines(task.resolve("schedstat")).stream()
                .mapToLong(line -> Long.parseLong(line.substring(0, line.indexOf(' '))))
                .sum();
        return new ThreadTime(
                stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')')),
                nanos > 0 ? nanos : times(stat, FIELDS_BEFORE_TIMES));
    }

    /** Returns the sum of a user time and a system time in nanoseconds. */
    private static long times(String stat, int fieldsBefore) {
        return NANOS_PER_TICK
                * Arrays.stream(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1))
                        .skip(fieldsBefore)
                        .limit(2)
                        .mapToLong(Long::parseLong)
                        .sum();
    }

    /** Returns the CPU time of all children of this process that have exited. */
    public static Duration cpuOfEndedChildren() {
        return Duration.ofNanos(times(lines(Path.of("/proc/self/stat")).getFirst(), FIELDS_BEFORE_TIMES + 2));
    }

    /**
     * Returns the CPU time since an earlier sample, or without one since the start. The threads' times are exact, but a thread that has
     * exited counts only in the two times of the process, which are in ticks.
     */
    public Duration cpuSince(@Nullable ProcessSample start) {
        long ofThreads = threadNanos(start, ".*").getSum();
        long ofProcess = cpuNanos - (start == null ? 0 : start.cpuNanos);
        return Duration.ofNanos(ofProcess > ofThreads + 2 * NANOS_PER_TICK ? ofProcess : ofThreads);
    }

    /** Returns the JIT compilers' part of {@link #cpuSince}. */
    public Duration jitSince(@Nullable ProcessSample start) {
        return Duration.ofNanos(threadNanos(start, COMPILERS).getSum());
    }

    private LongSummaryStatistics threadNanos(@Nullable ProcessSample start, String names) {
        return threads.entrySet().stream()
                .filter(thread -> thread.getValue().name().matches(names))
                .mapToLong(thread -> thread.getValue().nanos() - (start == null ? 0 : start.nanos(thread.getKey())))
                .summaryStatistics();
    }

    static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException threadHasExitedOrNotLinux) {
            return List.of();
        }
    }

    static long number(List<String> lines, String label) {
        return lines.stream()
                .filter(line -> line.startsWith(label + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    private static Stream<File> children(File directory) {
        return Stream.ofNullable(directory.listFiles()).flatMap(Arrays::stream);
    }

    /** Unlike {@link Files#walk}, this tolerates the files that a compaction deletes meanwhile. */
    private static LongStream sizes(File file) {
        return file.isDirectory() ? children(file).flatMapToLong(ProcessSample::sizes) : LongStream.of(file.length());
    }

    public double cpuSeconds() {
        return cpuNanos / 1e9;
    }

    public long privateMebibytes() {
        return Math.round(number(status, "RssAnon") / KIB_PER_MIB);
    }

    public int threadCount() {
        return threads.size();
    }

    public double readMebibytes() {
        return number(io, "rchar") / MIB;
    }

    public double writtenMebibytes() {
        return number(io, "wchar") / MIB;
    }

    /** Returns the rate and the costs of each transaction since an earlier sample. */
    public Map<String, Object> since(ProcessSample start, long transactions) {
        double count = (double) Math.max(1, transactions);
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("per_s", transactions * 1e9 / (nanos - start.nanos));
        figures.put("cpu_ms_each", (cpuNanos - start.cpuNanos) / NANOS_PER_MILLI / count);
        for (Map.Entry<String, String> kind : THREADS) {
            LongSummaryStatistics times = threadNanos(start, kind.getValue());
            if (times.getCount() > 0) {
                figures.put(kind.getKey(), Math.rint(times.getSum() / NANOS_PER_MICRO * 10 / count) / 10);
            }
        }
        figures.put("read_kb", (number(io, "rchar") - number(start.io, "rchar")) / KB / count);
        figures.put("disk_read_kb", (number(io, "read_bytes") - number(start.io, "read_bytes")) / KB / count);
        figures.put("written_kb", (number(io, "write_bytes") - number(start.io, "write_bytes")) / KB / count);
        figures.put("generator_cpu_ms_each", (generatorNanos - start.generatorNanos) / NANOS_PER_MILLI / count);
        return figures;
    }

    private long nanos(String thread) {
        ThreadTime time = threads.get(thread);
        return time == null ? 0 : time.nanos();
    }

    /** Returns the memory of the process, and the files that its directory has now. */
    public Map<String, Object> footprint(Path data) {
        LongSummaryStatistics files = sizes(data.toFile()).summaryStatistics();
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("private_mib", privateMebibytes());
        figures.put("resident_mib", Math.round(number(status, "VmRSS") / KIB_PER_MIB));
        figures.put("files", files.getCount());
        figures.put("disk_mib", Math.round(files.getSum() / MIB));
        return figures;
    }
}
