package dev.grapevine.node.metrics;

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
                        set((double) pool.getMemoryUsed(), "jvm_buffer_pool_used_bytes", "pool", pool.getName()));
        ManagementFactory.getGarbageCollectorMXBeans().forEach(this::collector);
        set(ManagementFactory.getThreadMXBean().getThreadCount(), "jvm_threads_current");
        set(ManagementFactory.getRuntimeMXBean().getStartTime() / MILLIS, "process_start_time_seconds");
        if (ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system) {
            meters.total("process_cpu_seconds_total").set(system.getProcessCpuTime() / NANOS);
        }
        if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix) {
            set((double) unix.getOpenFileDescriptorCount(), "process_open_fds");
            set((double) unix.getMaxFileDescriptorCount(), "process_max_fds");
        }
        fromProc("status", "VmRSS:").ifPresent(size -> set(size * KIB, "process_resident_memory_bytes"));
        fromProc("status", "VmSize:").ifPresent(size -> set(size * KIB, "process_virtual_memory_bytes"));
        fromProc("limits", "Max address space").ifPresent(limit -> set(limit, "process_virtual_memory_max_bytes"));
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
        set((double) usage.getUsed(), "jvm_memory_used_bytes", "area", area);
        set((double) usage.getMax(), "jvm_memory_max_bytes", "area", area);
    }

    private void collector(GarbageCollectorMXBean collector) {
        set((double) collector.getCollectionCount(), "jvm_gc_collections", "gc", collector.getName());
        set(collector.getCollectionTime() / MILLIS, "jvm_gc_seconds", "gc", collector.getName());
    }

    private void set(double value, String name, String... labels) {
        meters.gauge(name, labels).set(value);
    }
}
