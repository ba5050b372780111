package dev.grapevine.laboratory.bench.rig;

import dev.grapevine.cli.console.CommandFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Calls the tools of Linux, and reads {@code /proc}, for what Java does not offer. */
public final class Linux {
    private static final int KIB = 1024;
    private static final List<String> PARENT_DEATH_SIGNAL = List.of("setpriv", "--pdeathsig", "KILL");
    private static final boolean HAS_PARENT_DEATH_SIGNAL = succeeds(prefixed(PARENT_DEATH_SIGNAL, List.of("true")));

    private Linux() {}

    public static List<String> prefixed(List<String> prefix, List<String> command) {
        return Stream.concat(prefix.stream(), command.stream()).toList();
    }

    /** Returns a command that the kernel kills when the thread that has started it ends, even if that thread's process is killed. */
    public static List<String> mortal(List<String> command) {
        return HAS_PARENT_DEATH_SIGNAL ? prefixed(PARENT_DEATH_SIGNAL, command) : command;
    }

    /** Runs a command with some text as its input, and returns its output. */
    public static String run(List<String> command, String input) {
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            try (OutputStream in = process.getOutputStream()) {
                in.write(input.getBytes(StandardCharsets.UTF_8));
            }
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw new CommandFailure("'" + String.join(" ", command) + "' failed: " + output.strip());
            }
            return output;
        } catch (IOException e) {
            throw new CommandFailure("cannot run " + command.get(0), e);
        }
    }

    public static boolean succeeds(List<String> command) {
        try {
            run(command, "");
            return true;
        } catch (CommandFailure e) {
            return false;
        }
    }

    /** Sends a signal, such as {@code STOP}, to processes. */
    public static void signal(String name, List<ProcessHandle> processes) {
        String ids = processes.stream().map(each -> " " + each.pid()).collect(Collectors.joining());
        run(List.of("sh", "-c", "kill -s " + name + ids), "");
    }

    /** Returns the disk space of a directory, including what is preallocated behind the ends of its files. */
    public static long bytesOnDisk(Path directory) {
        return Long.parseLong(
                        run(List.of("du", "-sk", directory.toString()), "").split("\\s", 2)[0])
                * KIB;
    }

    public static Duration cpuTime(ProcessHandle process) {
        return process.info()
                .totalCpuDuration()
                .orElseThrow(() -> new CommandFailure("the process " + process.pid() + " has exited"));
    }

    /** Returns the resident memory of a process without its mapped files, which all peers share. */
    public static double anonymousMebibytes(ProcessHandle process) {
        return (double) firstNumber(process, "status", "RssAnon:") / KIB;
    }

    /** Returns whether a process has a thread of this name, of which Linux keeps the first 15 characters. */
    public static boolean hasThread(ProcessHandle process, String name) {
        String kept = name.substring(0, Math.min(name.length(), 15));
        try (Stream<Path> threads = Files.list(Path.of("/proc", String.valueOf(process.pid()), "task"))) {
            return threads.anyMatch(thread -> isNamed(thread, kept));
        } catch (IOException e) {
            throw new CommandFailure("cannot list the threads of process " + process.pid(), e);
        }
    }

    private static boolean isNamed(Path thread, String name) {
        try {
            return Files.readString(thread.resolve("comm")).strip().equals(name);
        } catch (IOException hasEnded) {
            return false;
        }
    }

    /** Returns the bytes that an interface in the network namespace of a process has received. */
    static long receivedBytes(ProcessHandle process, String device) {
        return firstNumber(process, "net/dev", device + ":");
    }

    private static long firstNumber(ProcessHandle process, String name, String label) {
        Path file = Path.of("/proc", String.valueOf(process.pid()), name);
        try {
            return Files.readAllLines(file).stream()
                    .map(String::strip)
                    .filter(line -> line.startsWith(label))
                    .map(line -> Long.parseLong(
                            line.substring(label.length()).strip().split("\\s", 2)[0]))
                    .findFirst()
                    .orElseThrow(() -> new CommandFailure(file + " has no line for " + label));
        } catch (IOException e) {
            throw new CommandFailure("cannot read", file, e);
        }
    }
}
