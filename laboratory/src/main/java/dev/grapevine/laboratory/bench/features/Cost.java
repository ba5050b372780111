package dev.grapevine.laboratory.bench.features;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Linux;
import dev.grapevine.laboratory.bench.rig.ProcessSample;
import java.time.Duration;
import java.util.List;
import java.util.function.IntSupplier;

/**
 * The time that a number of operations have taken.
 *
 * @param cpu includes {@code jit}, which is the CPU time of the JIT compilers' threads
 */
record Cost(int operations, Duration wall, Duration cpu, Duration jit) {
    static final Cost NONE = new Cost(0, Duration.ZERO, Duration.ZERO, Duration.ZERO);

    /** A peer finishes some work after it has responded, and that work counts towards its CPU time. */
    private static final Duration AFTERMATH = Duration.ofMillis(20);

    /** Times one operation. */
    static Cost ofOne(List<ProcessHandle> processes, Runnable operation) {
        return of(processes, () -> {
            operation.run();
            return 1;
        });
    }

    /** Repeats an operation until some time has passed. */
    static Cost ofMany(List<ProcessHandle> processes, Duration time, Runnable operation) {
        return of(processes, () -> {
            long start = System.nanoTime();
            int done = 0;
            do {
                operation.run();
                done++;
            } while (System.nanoTime() - start < time.toNanos());
            return done;
        });
    }

    /** Times work that returns the number of its operations. */
    static Cost of(List<ProcessHandle> processes, IntSupplier work) {
        List<ProcessSample> before = processes.stream().map(ProcessSample::new).toList();
        long start = System.nanoTime();
        Cost cost = new Cost(work.getAsInt(), since(start), Duration.ZERO, Duration.ZERO);
        Await.elapse(AFTERMATH);
        for (int index = 0; index < processes.size(); index++) {
            ProcessSample now = new ProcessSample(processes.get(index));
            cost = cost.plus(
                    new Cost(0, Duration.ZERO, now.cpuSince(before.get(index)), now.jitSince(before.get(index))));
        }
        return cost;
    }

    /** Returns all that a process has used since it was started at the given {@link System#nanoTime}. */
    static Cost ofStart(ProcessHandle process, long start) {
        Duration wall = since(start);
        ProcessSample now = new ProcessSample(process);
        return new Cost(1, wall, now.cpuSince(null), now.jitSince(null));
    }

    /** Runs a command, whose output must contain a text. Its threads have ended by then, so the JIT compilers are not told apart. */
    static Cost ofCommand(List<String> command, String expected) {
        Duration before = ProcessSample.cpuOfEndedChildren();
        long start = System.nanoTime();
        String output = Linux.run(command, "");
        Cost cost = new Cost(1, since(start), ProcessSample.cpuOfEndedChildren().minus(before), Duration.ZERO);
        if (!output.contains(expected)) {
            throw new CommandFailure("the command's output lacks '" + expected + "': " + output.strip());
        }
        return cost;
    }

    private static Duration since(long nanoTime) {
        return Duration.ofNanos(System.nanoTime() - nanoTime);
    }

    Cost plus(Cost other) {
        return new Cost(operations + other.operations, wall.plus(other.wall), cpu.plus(other.cpu), jit.plus(other.jit));
    }

    /** Returns what has been added since an earlier cost of the same operation. */
    Cost minus(Cost earlier) {
        return new Cost(operations, wall.minus(earlier.wall), cpu.minus(earlier.cpu), jit.minus(earlier.jit));
    }

    /** Counts all of this time as one operation. */
    Cost asOne() {
        return new Cost(1, wall, cpu, jit);
    }

    double wallMillis() {
        return each(wall);
    }

    /** Returns the CPU time of an operation without the JIT compilers. */
    double cpuMillis() {
        return each(cpu.minus(jit));
    }

    double cpuWithJitMillis() {
        return each(cpu);
    }

    private double each(Duration total) {
        return total.toNanos() / 1e6 / operations;
    }
}
