package dev.grapevine.cli.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/**
 * A process and all its descendants. Most descendants are known by their parents. Orphans, such as programs in the background, carry
 * a mark in their environment, which only Linux shows. Process groups would not do: Java cannot make a group, and any process can leave its group.
 */
final class ProcessFamily {
    private static final String VARIABLE = "GRAPEVINE_LEASE_JOB";
    private static final Path PROCESSES = Path.of("/proc");

    private final String mark = UUID.randomUUID().toString();
    private final Set<ProcessHandle> known = new HashSet<>();

    /** Starts the first process, which may be part of another family itself. */
    Process start(ProcessBuilder first) throws IOException {
        first.environment().merge(VARIABLE, mark, (outer, own) -> outer + " " + own);
        Process process = first.start();
        synchronized (this) {
            known.add(process.toHandle());
        }
        return process;
    }

    /** The processes of the family that run now. */
    synchronized Set<ProcessHandle> living() {
        Set<ProcessHandle> found = new HashSet<>(known);
        known.forEach(each -> each.descendants().forEach(found::add));
        ProcessHandle.allProcesses()
                .filter(each -> read(each, "environ").contains(mark))
                .forEach(found::add);
        found.removeIf(each -> !each.isAlive());
        known.clear();
        known.addAll(found);
        found.removeIf(ProcessFamily::isDefunct);
        return found;
    }

    /** Whether every process that {@link #living} has seen is gone from the system's table, where a zombie still has its number. */
    synchronized boolean isReaped() {
        return known.stream().noneMatch(ProcessHandle::isAlive);
    }

    /** Whether a process is a zombie: a container may have no init process that reaps it. */
    private static boolean isDefunct(ProcessHandle process) {
        String state = read(process, "stat");
        return state.startsWith("Z", state.lastIndexOf(')') + 2);
    }

    /** A file of a process below /proc; empty if the system does not tell, as for processes of other users. */
    private static String read(ProcessHandle process, String what) {
        try {
            return Files.readString(
                    PROCESSES.resolve(Long.toString(process.pid())).resolve(what), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
