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

/** The counters of a peer's process at one moment. What only Linux reports is 0 or absent elsewhere. */
public final class ProcessSample {
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double MICROS_PER_TICK = 1e4;
    private static final double KB = 1e3;
    private static final double MIB = 1 << 20;
    private static final double KIB_PER_MIB = 1024;

    /** In a thread's {@code stat}, the user time and the system time follow this many fields after the name. */
    private static final int FIELDS_BEFORE_TIMES = 11;

    /** The figures for threads, with a pattern for their names. Linux keeps 15 characters of a name, and a Go peer names no thread. */
    private static final List<Map.Entry<String, String>> THREADS = List.of(
            Map.entry("commit_us", "ledger-" + ValidChains.FIRST),
            Map.entry("compaction_us", "rocksdb:(low|bottom).*"),
            Map.entry("flush_us", "rocksdb:high.*"),
            Map.entry("gc_us", "VM Thread|GC Thread.*|G1 .*|Z(Worker|Driver).*|Shenandoah.*"),
            Map.entry("jit_us", "C[12] Compiler.*"));

    private final long nanos = System.nanoTime();
    private final long generatorNanos = cpuNanos(ProcessHandle.current());
    private final long cpuNanos;
    private final Map<String, ThreadTime> threads = new HashMap<>();
    private final List<String> io;
    private final List<String> status;

    private record ThreadTime(String name, long ticks) {}

    public ProcessSample(ProcessHandle process) {
        Path directory = Path.of("/proc", String.valueOf(process.pid()));
        cpuNanos = cpuNanos(process);
        io = lines(directory.resolve("io"));
        status = lines(directory.resolve("status"));
        children(directory.resolve("task").toFile())
                .forEach(task -> lines(task.toPath().resolve("stat"))
                        .forEach(stat -> threads.put(task.getName(), threadTime(stat))));
    }

    private static long cpuNanos(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    private static ThreadTime threadTime(String stat) {
        int end = stat.lastIndexOf(')');
        long ticks = Arrays.stream(stat.substring(end + 2).split(" ", -1))
                .skip(FIELDS_BEFORE_TIMES)
                .limit(2)
                .mapToLong(Long::parseLong)
                .sum();
        return new ThreadTime(stat.substring(stat.indexOf('(') + 1, end), ticks);
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1);
        } catch (IOException threadHasExitedOrNotLinux) {
            return List.of();
        }
    }

    private static long number(List<String> lines, String label) {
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
            LongSummaryStatistics ticks = threads.entrySet().stream()
                    .filter(thread -> thread.getValue().name().matches(kind.getValue()))
                    .mapToLong(thread -> thread.getValue().ticks() - start.ticks(thread.getKey()))
                    .summaryStatistics();
            if (ticks.getCount() > 0) {
                figures.put(kind.getKey(), Math.rint(ticks.getSum() * MICROS_PER_TICK * 10 / count) / 10);
            }
        }
        figures.put("read_kb", (number(io, "rchar") - number(start.io, "rchar")) / KB / count);
        figures.put("disk_read_kb", (number(io, "read_bytes") - number(start.io, "read_bytes")) / KB / count);
        figures.put("written_kb", (number(io, "write_bytes") - number(start.io, "write_bytes")) / KB / count);
        figures.put("generator_cpu_ms_each", (generatorNanos - start.generatorNanos) / NANOS_PER_MILLI / count);
        return figures;
    }

    private long ticks(String thread) {
        ThreadTime time = threads.get(thread);
        return time == null ? 0 : time.ticks();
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
