package dev.grapevine.interop.differential;

import dev.grapevine.cli.demo.NodeProcess;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Kills a process in the middle of its work, which shows as changes to the files of a directory. */
final class Killer {
    private static final Duration POLL = Duration.ofMillis(4);
    private static final Duration QUIET = Duration.ofSeconds(2);

    private Killer() {}

    /**
     * Sends SIGKILL once it has seen a number of changes, or once the changes have ceased.
     *
     * @return the number of changes that it has seen
     */
    static int kill(NodeProcess process, List<Path> directories, int changes) {
        long state = fingerprint(directories);
        long end = System.nanoTime() + Peer.TIMEOUT.toNanos();
        int seen = 0;
        while (seen < changes && process.isAlive() && System.nanoTime() < end) {
            LockSupport.parkNanos(POLL.toNanos());
            long next = fingerprint(directories);
            if (next != state) {
                state = next;
                seen++;
                end = System.nanoTime() + QUIET.toNanos();
            }
        }
        process.kill();
        return seen;
    }

    private static long fingerprint(List<Path> directories) {
        return directories.stream()
                .mapToLong(directory -> fingerprint(directory.toFile()))
                .sum();
    }

    /** Unlike {@link Files#walk}, a {@link File} tolerates files that vanish. */
    private static long fingerprint(File file) {
        File[] children = file.listFiles();
        return file.hashCode()
                + (children == null
                        ? file.length()
                        : Stream.of(children).mapToLong(Killer::fingerprint).sum());
    }
}
