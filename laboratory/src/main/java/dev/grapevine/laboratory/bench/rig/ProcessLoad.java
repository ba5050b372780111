package dev.grapevine.laboratory.bench.rig;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Processor time since it was made: that of one process, and everybody's. Two runs can be compared only if others used as little in
 * both. What only Linux tells is 0 elsewhere.
 */
public final class ProcessLoad {
    private static final double TICKS_PER_SECOND = 100;
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double KIB_PER_MIB = 1024;

    private final ProcessHandle process;
    private final double ownAtStart;
    private final double allAtStart = all();
    private final double stolenAtStart = stolen();
    private final long start = System.nanoTime();

    public ProcessLoad(ProcessHandle process) {
        this.process = process;
        this.ownAtStart = own();
    }

    private double own() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos() / NANOS_PER_SECOND;
    }

    private static double all() {
        return ticks(1, 4) + ticks(6, 8);
    }

    private static double stolen() {
        return ticks(8, 9);
    }

    /**
     * Seconds of all cores in some columns of {@code /proc/stat}. From 1 on: user, nice, system, idle, waiting, two of interrupts,
     * stolen by other machines on the same hardware.
     */
    private static double ticks(int from, int to) {
        return ProcessSample.lines(Path.of("/proc/stat")).stream()
                        .limit(1)
                        .flatMap(line -> List.of(line.split(" +")).subList(from, to).stream())
                        .mapToLong(Long::parseLong)
                        .sum()
                / TICKS_PER_SECOND;
    }

    /** Seconds since it was made. */
    public double seconds() {
        return (System.nanoTime() - start) / NANOS_PER_SECOND;
    }

    /** Processor seconds of the process. */
    public double ownSeconds() {
        return own() - ownAtStart;
    }

    /** Processor seconds of everything else on the machine. */
    public double otherSeconds() {
        return Math.max(0, all() - allAtStart - ownSeconds());
    }

    /** Returns how many cores of the whole machine were busy on average. */
    public double busyCores() {
        return (ownSeconds() + otherSeconds()) / seconds();
    }

    /** Seconds in which a core of ours was ready to run and the machine below gave it to somebody else. */
    public double stolenSeconds() {
        return stolen() - stolenAtStart;
    }

    /** The files and sockets that the process has open now. */
    public int handles() {
        String[] open = Path.of("/proc/" + process.pid() + "/fd").toFile().list();
        return open == null ? 0 : open.length;
    }

    /** Most resident memory that the process has had. */
    public double peakMebibytes() {
        return ProcessSample.number(ProcessSample.lines(Path.of("/proc/" + process.pid() + "/status")), "VmHWM")
                / KIB_PER_MIB;
    }
}
