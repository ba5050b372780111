package dev.grapevine.cli.warmup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Checks the limits outside the JVM at which a warm-up would end the real peer. Each margin is at least twice what a warm-up adds. */
final class Headroom {
    private static final long MEMORY = 300L << 20;
    private static final long THREADS = 100;
    private static final long DISK = 64L << 20;

    private Headroom() {}

    /**
     * Returns what is too scarce for a warm-up, if anything is.
     *
     * @param root has {@code proc} and {@code sys}
     * @param freeDisk the usable bytes of the temporary directory, which may share its disk with the ledger
     */
    static Optional<String> shortage(Path root, long freeDisk) throws IOException {
        if (spareMemory(root) < MEMORY) {
            return Optional.of("memory is scarce");
        }
        for (Path group : ControlGroups.of(root, "pids")) {
            long limit = number(group.resolve("pids.max"));
            if (limit != Long.MAX_VALUE && limit - number(group.resolve("pids.current")) < THREADS) {
                return Optional.of("threads are scarce");
            }
        }
        return freeDisk < DISK ? Optional.of("the temporary directory is nearly full") : Optional.empty();
    }

    /** A group's own count includes the page cache, which the kernel can free, so only this process's memory counts against its limit. */
    private static long spareMemory(Path root) throws IOException {
        long spare = bytes(root.resolve("proc/meminfo"), "MemAvailable:").orElse(Long.MAX_VALUE);
        long used = bytes(root.resolve("proc/self/status"), "RssAnon:").orElse(0L);
        for (Path group : ControlGroups.of(root, "memory")) {
            long limit = Math.min(number(group.resolve("memory.max")), number(group.resolve("memory.limit_in_bytes")));
            spare = Math.min(spare, limit - used);
        }
        return spare;
    }

    private static Optional<Long> bytes(Path file, String label) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(line -> line.startsWith(label))
                .findFirst()
                .map(kibibytes -> Long.parseLong(kibibytes.replaceAll("\\D", "")) << 10);
    }

    /** Returns the largest number for a file that is missing or sets no limit. */
    private static long number(Path file) throws IOException {
        String text = Files.exists(file) ? Files.readString(file).trim() : "max";
        return text.equals("max") ? Long.MAX_VALUE : Long.parseLong(text);
    }
}
