package dev.grapevine.chaincode.builder;

import dev.grapevine.chaincode.launch.ProgramOutput;
import dev.grapevine.chaincode.server.LauncherContext;
import dev.grapevine.proto.Printable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of a builder's programs, started without a shell. As on a Go peer, its stderr goes to the log, and it has ended when it has exited and its
 * stderr is closed, so a child that has inherited stderr keeps it alive. Safe from any thread.
 */
final class BuilderProcess {
    private static final Duration POLL = Duration.ofMillis(10);

    private final Duration grace;
    private final Logger log;
    private final ProgramOutput output;
    private final CompletableFuture<Process> started = new CompletableFuture<>();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();

    /** The descendants that have been seen. They cannot be found any more once their parent has exited. */
    private final Set<ProcessHandle> descendants = ConcurrentHashMap.newKeySet();

    private BuilderProcess(ExternalBuilder builder, String program, Duration grace) {
        this.grace = grace;
        log = LoggerFactory.getLogger("chaincode.externalbuilder." + builder.name());
        output = new ProgramOutput(line -> log.info("{} command={}", Printable.of(line), program));
    }

    static BuilderProcess start(ExternalBuilder builder, String program, List<Path> arguments, LauncherContext context)
            throws IOException {
        ProcessBuilder command = new ProcessBuilder(
                        Stream.concat(Stream.of(builder.program(program)), arguments.stream())
                                .map(Path::toString)
                                .toList())
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        command.environment().clear();
        command.environment().putAll(builder.environment(context.environment()));
        BuilderProcess process = new BuilderProcess(builder, program, context.grace());
        context.threads().execute(() -> process.supervise(command));
        try {
            process.started.join();
            return process;
        } catch (CompletionException e) {
            throw new IOException(Printable.reason(e.getCause() == null ? e : e.getCause()), e);
        }
    }

    private void supervise(ProcessBuilder command) {
        try {
            Process process = command.start();
            InputStream stderr = process.getErrorStream();
            // The JDK closes the pipe when the process exits, and a child that still writes to it would get SIGPIPE.
            // It does so under the stream's monitor, which is therefore held until the last writer has gone.
            synchronized (stderr) {
                started.complete(process);
                stderr.transferTo(output);
            }
            output.close();
            status.complete(process.waitFor());
        } catch (IOException | InterruptedException | RuntimeException e) {
            started.completeExceptionally(e);
            status.completeExceptionally(e);
        }
    }

    /** The exit status; 128 and the signal's number if a signal has ended the program. */
    CompletableFuture<Integer> status() {
        return status;
    }

    ProgramOutput output() {
        return output;
    }

    /** Waits for the exit status. An interrupt terminates the program. */
    int await() throws IOException, InterruptedException {
        try {
            return status.get();
        } catch (ExecutionException e) {
            terminate();
            throw new IOException(e.getCause());
        } catch (InterruptedException e) {
            terminate();
            throw e;
        }
    }

    /** Remembers the present descendants for {@link #terminate}. */
    void noteDescendants() {
        Stream.concat(Stream.of(started.join().toHandle()), List.copyOf(descendants).stream())
                .filter(ProcessHandle::isAlive)
                .flatMap(ProcessHandle::descendants)
                .forEach(descendants::add);
    }

    /** Sends SIGTERM to the program and its descendants, then SIGKILL to those that are left, and waits until all have exited. */
    void terminate() {
        ProcessHandle program = started.join().toHandle();
        noteDescendants();
        // Unlike Process.destroy, these leave stderr open for the program's last words.
        program.destroy();
        descendants.forEach(ProcessHandle::destroy);
        if (!awaitExit()) {
            noteDescendants();
            program.destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
            if (!awaitExit()) {
                log.warn("A builder process or one of its descendants survived SIGKILL: pid={}", program.pid());
            }
        }
    }

    private boolean awaitExit() {
        long end = System.nanoTime() + grace.toNanos();
        try {
            if (!started.join().waitFor(grace.toNanos(), TimeUnit.NANOSECONDS)) {
                return false;
            }
            // Only a parent is told of an exit. ProcessHandle.onExit polls too, and never ends for a zombie.
            while (descendants.stream().anyMatch(BuilderProcess::isRunning)) {
                if (System.nanoTime() - end >= 0 || Thread.currentThread().isInterrupted()) {
                    return false;
                }
                LockSupport.parkNanos(POLL.toNanos());
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** An orphan that has exited stays a zombie in a container whose first process does not reap it. It counts as alive, but has no command. */
    static boolean isRunning(ProcessHandle process) {
        return process.isAlive() && process.info().command().isPresent();
    }
}
