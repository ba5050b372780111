package dev.grapevine.node.metrics;

import static dev.grapevine.proto.metrics.ProcessMetrics.JVM_BUFFER_POOL_USED_BYTES;
import static dev.grapevine.proto.metrics.ProcessMetrics.JVM_GC_COLLECTIONS;
import static dev.grapevine.proto.metrics.ProcessMetrics.JVM_GC_SECONDS;
import static dev.grapevine.proto.metrics.ProcessMetrics.JVM_MEMORY_MAX_BYTES;
import static dev.grapevine.proto.metrics.ProcessMetrics.JVM_MEMORY_USED_BYTES;
import static dev.grapevine.proto.metrics.ProcessMetrics.JVM_THREADS_CURRENT;
import static dev.grapevine.proto.metrics.ProcessMetrics.PROCESS_CPU_SECONDS_TOTAL;
import static dev.grapevine.proto.metrics.ProcessMetrics.PROCESS_MAX_FDS;
import static dev.grapevine.proto.metrics.ProcessMetrics.PROCESS_OPEN_FDS;
import static dev.grapevine.proto.metrics.ProcessMetrics.PROCESS_RESIDENT_MEMORY_BYTES;
import static dev.grapevine.proto.metrics.ProcessMetrics.PROCESS_START_TIME_SECONDS;
import static dev.grapevine.proto.metrics.ProcessMetrics.PROCESS_VIRTUAL_MEMORY_BYTES;
import static dev.grapevine.proto.metrics.ProcessMetrics.PROCESS_VIRTUAL_MEMORY_MAX_BYTES;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryUsage;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Metrics of the JVM and the operating system about this process, read afresh at each scrape. */
public final class JvmMeters {
    private static final double MILLIS = 1e3;
    private static final double NANOS = 1e9;
    private static final double KIB = 1024;

    /** A Go peer reports the largest unsigned number where there is no limit. */
    private static final double UNLIMITED = 0x1p64;

    private final PrometheusMeters meters;

    private JvmMeters(PrometheusMeters meters) {
        this.meters = meters;
    }

    /** Adds the metrics of the JVM to the scraped ones. */
    public static void register(PrometheusMeters meters) {
        meters.beforeScrape(new JvmMeters(meters)::update);
    }

    private void update() {
        memory("heap", ManagementFactory.getMemoryMXBean().getHeapMemoryUsage());
        memory("nonheap", ManagementFactory.getMemoryMXBean().getNonHeapMemoryUsage());
        ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class)
                .forEach(pool ->
                        JVM_BUFFER_POOL_USED_BYTES.in(meters, pool.getName()).set((double) pool.getMemoryUsed()));
        ManagementFactory.getGarbageCollectorMXBeans().forEach(this::collector);
        JVM_THREADS_CURRENT.in(meters).set(ManagementFactory.getThreadMXBean().getThreadCount());
        PROCESS_START_TIME_SECONDS
                .in(meters)
                .set(ManagementFactory.getRuntimeMXBean().getStartTime() / MILLIS);
        if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
            meters.total(PROCESS_CPU_SECONDS_TOTAL).set(system.getProcessCpuTime() / NANOS);
        }
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
            PROCESS_OPEN_FDS.in(meters).set((double) unix.getOpenFileDescriptorCount());
            PROCESS_MAX_FDS.in(meters).set((double) unix.getMaxFileDescriptorCount());
        }
        fromProc("status", "VmRSS:")
                .ifPresent(size -> PROCESS_RESIDENT_MEMORY_BYTES.in(meters).set(size * KIB));
        fromProc("status", "VmSize:")
                .ifPresent(size -> PROCESS_VIRTUAL_MEMORY_BYTES.in(meters).set(size * KIB));
        fromProc("limits", "Max address space")
                .ifPresent(limit -> PROCESS_VIRTUAL_MEMORY_MAX_BYTES.in(meters).set(limit));
    }

    /** Reads the number after a label in one of Linux's files about this process; empty on other systems. */
    private static Optional<Double> fromProc(String file, String label) {
        try {
            return Files.readAllLines(Path.of("/proc/self", file), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith(label))
                    .map(line -> line.substring(label.length()).strip().split("\\s", 2)[0])
                    .map(value -> value.equals("unlimited") ? UNLIMITED : Double.parseDouble(value))
                    .findFirst();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private void memory(String area, MemoryUsage usage) {
        JVM_MEMORY_USED_BYTES.in(meters, area).set((double) usage.getUsed());
        JVM_MEMORY_MAX_BYTES.in(meters, area).set((double) usage.getMax());
    }

    private void collector(GarbageCollectorMXBean collector) {
        JVM_GC_COLLECTIONS.in(meters, collector.getName()).set((double) collector.getCollectionCount());
        JVM_GC_SECONDS.in(meters, collector.getName()).set(collector.getCollectionTime() / MILLIS);
    }
}
