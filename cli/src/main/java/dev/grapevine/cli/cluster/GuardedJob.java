package dev.grapevine.cli.cluster;

import dev.grapevine.base.ProcessFamily;
import dev.grapevine.base.time.Pool;
import dev.grapevine.cli.console.CommandFailure;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A command that may only run while a lease is held. The job has ended when all processes that it has started have ended. */
final class GuardedJob {
    /** How long a process that is asked to end may take. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** How long the system may take to reap orphans; a container without an init process never does. */
    private static final Duration REAPING = Duration.ofSeconds(3);

    private static final Duration LOOK = Duration.ofMillis(200);

    private final ProcessFamily family = new ProcessFamily("GRAPEVINE_LEASE_JOB");
    private final Consumer<String> remarks;
    private final CompletableFuture<Integer> ended;

    /** @param remarks told what the user should know */
    GuardedJob(List<String> command, long token, Consumer<String> remarks) {
        this.remarks = remarks;
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().put("GRAPEVINE_LEASE_TOKEN", Long.toString(token));
        try {
            Process started = family.start(builder);
            this.ended = CompletableFuture.supplyAsync(() -> awaitEnd(started), GuardedJob::inBackground);
        } catch (IOException e) {
            throw new CommandFailure("cannot run " + command.get(0), e);
        }
    }

    static void inBackground(Runnable task) {
        Pool.named("leased-command").newThread(task).start();
    }

    private int awaitEnd(Process command) {
        int code = command.onExit().join().exitValue();
        // Not at once: a process that is just beginning to run another program has no environment.
        LockSupport.parkNanos(LOOK.toNanos());
        Set<ProcessHandle> others = family.living();
        if (!others.isEmpty()) {
            remarks.accept("the command has exited; the lease is kept until the processes that it started exit too:"
                    + " process "
                    + others.stream().map(each -> Long.toString(each.pid())).collect(Collectors.joining(", ")));
        }
        while (!others.isEmpty()) {
            LockSupport.parkNanos(LOOK.toNanos());
            others = family.living();
        }
        // A pid file or 'kill -0' takes a zombie for a running program, and the next holder of the lease may look so.
        long deadline = System.nanoTime() + REAPING.toNanos();
        while (!family.isReaped() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(LOOK.toNanos());
        }
        return code;
    }

    /** Done with the exit code of the command. */
    CompletableFuture<Integer> ended() {
        return ended;
    }

    boolean endsWithin(Duration patience) {
        return ended.thenApply(code -> true)
                .completeOnTimeout(false, patience.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Asks all processes of the job to end, and kills the processes that go on. Returns when all has ended. */
    void terminate() {
        family.living().forEach(ProcessHandle::destroy);
        if (!endsWithin(PATIENCE)) {
            kill();
        }
    }

    /** Returns when all has ended. */
    void kill() {
        do {
            family.living().forEach(ProcessHandle::destroyForcibly);
        } while (!endsWithin(LOOK));
    }
}
