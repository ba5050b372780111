package dev.grapevine.base;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * A process and all its descendants. Most descendants are known by their parents. Orphans, such as programs in the background, carry
 * a mark in their environment, which only Linux shows. Process groups would not do: Java cannot make a group, and any process can leave its group.
 * Safe from any thread.
 */
public final class ProcessFamily {
    private static final File PROCESSES = new File("/proc");
    private static final Duration POLL = Duration.ofMillis(1);

    private final String variable;
    private final String mark;
    private final Set<ProcessHandle> known = new HashSet<>();

    /** @param variable the environment variable that carries the mark */
    public ProcessFamily(String variable) {
        this(variable, UUID.randomUUID());
    }

    /** A family that any process can find again by its mark. */
    public ProcessFamily(String variable, UUID mark) {
        this.variable = variable;
        this.mark = mark.toString();
    }

    /** Makes the processes of a command members of this family. They may be members of other families too. */
    public void mark(ProcessBuilder command) {
        command.environment().merge(variable, mark, (outer, own) -> outer + " " + own);
    }

    /** Starts the first process. */
    public Process start(ProcessBuilder first) throws IOException {
        mark(first);
        Process process = first.start();
        synchronized (this) {
            known.add(process.toHandle());
        }
        return process;
    }

    /** The processes of the family that run now. */
    public synchronized Set<ProcessHandle> living() {
        String[] entries = PROCESSES.list();
        for (String entry : entries == null ? new String[0] : entries) {
            if (Character.isDigit(entry.charAt(0)) && read(entry, "environ").contains(mark)) {
                ProcessHandle.of(Long.parseLong(entry)).ifPresent(known::add);
            }
        }
        noteDescendants();
        known.removeIf(each -> !each.isAlive());
        Set<ProcessHandle> found = new HashSet<>(known);
        found.removeIf(each -> !isRunning(each));
        return found;
    }

    /** Remembers the present descendants. A descendant without a visible mark cannot be found once its parent has exited. */
    public synchronized void noteDescendants() {
        for (ProcessHandle each : List.copyOf(known)) {
            if (isRunning(each) && each.parent().filter(known::contains).isEmpty()) {
                each.descendants().forEach(known::add);
            }
        }
    }

    /** Whether every process that {@link #living} has seen is gone from the system's table, where a zombie still has its number. */
    public synchronized boolean isReaped() {
        return known.stream().noneMatch(ProcessHandle::isAlive);
    }

    /**
     * Sends SIGTERM to all processes, then SIGKILL to those that are left, and waits until they have exited.
     *
     * @param grace how long the processes have after each signal
     * @return false if a process is still running
     */
    public boolean terminate(Duration grace) {
        return signalAndWait(ProcessHandle::destroy, grace) || signalAndWait(ProcessHandle::destroyForcibly, grace);
    }

    /** A process that starts after the signal may be cleaning up for its parent, so it is signalled only when the earlier ones have exited. */
    private boolean signalAndWait(Consumer<ProcessHandle> signal, Duration grace) {
        long end = System.nanoTime() + grace.toNanos();
        for (Set<ProcessHandle> left = living(); !left.isEmpty(); left = living()) {
            left.forEach(signal);
            // Only a parent is told of an exit. ProcessHandle.onExit polls too, and never completes for a zombie.
            do {
                if (System.nanoTime() - end >= 0 || Thread.currentThread().isInterrupted()) {
                    return false;
                }
                LockSupport.parkNanos(POLL.toNanos());
            } while (left.stream().anyMatch(ProcessFamily::isRunning));
        }
        return true;
    }

    /** A zombie counts as alive, and a container may have no init process that reaps it. */
    private static boolean isRunning(ProcessHandle process) {
        String state = read(Long.toString(process.pid()), "stat");
        return !state.startsWith("Z", state.lastIndexOf(')') + 2) && process.isAlive();
    }

    /** A file of a process below /proc; empty if the system does not tell, as for processes of other users. */
    private static String read(String pid, String what) {
        // Unlike a channel, this stream can be read by a thread that has been interrupted.
        try (InputStream file = new FileInputStream(new File(PROCESSES, pid + "/" + what))) {
            return new String(file.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            return "";
        }
    }
}
