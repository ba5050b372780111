package dev.grapevine.chaincode.builder;

import dev.grapevine.base.Printable;
import dev.grapevine.base.ProcessFamily;
import dev.grapevine.base.time.Completions;
import dev.grapevine.chaincode.launch.ProgramOutput;
import dev.grapevine.chaincode.server.LauncherContext;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of a builder's programs, started without a shell. As on a Go peer, its stderr goes to the log, and it has ended when it has exited and its
 * stderr is closed, so a child that has inherited stderr keeps it alive. Safe from any thread.
 */
final class BuilderProcess {
    /** The variable by which the processes of builders are found when their parents have exited. */
    static final String MARK = "GRAPEVINE_BUILDER_PROCESS";

    private final Duration grace;
    private final Logger log;
    private final ProgramOutput output;
    private final CompletableFuture<Process> started = new CompletableFuture<>();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();

    private final ProcessFamily family = new ProcessFamily(MARK);

    private BuilderProcess(ExternalBuilder builder, String program, Duration grace) {
        this.grace = grace;
        log = LoggerFactory.getLogger("chaincode.externalbuilder." + builder.name());
        output = new ProgramOutput(line -> log.info("{} command={}", Printable.of(line), program));
    }

    /**
     * The processes of all builders of a peer, including those from before a kill of the peer. Their mark is the identity of the scratch
     * directory, which outlives a killed peer and differs for every other peer on the host, even for one that runs on a copy of the data.
     */
    static ProcessFamily all(LauncherContext context) throws IOException {
        Path scratch = context.scratch().toRealPath();
        Object inode = Files.readAttributes(scratch, BasicFileAttributes.class).fileKey();
        return new ProcessFamily(
                MARK, UUID.nameUUIDFromBytes((scratch + " " + inode).getBytes(StandardCharsets.UTF_8)));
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
        all(context).mark(command);
        BuilderProcess process = new BuilderProcess(builder, program, context.grace());
        context.threads().execute(() -> process.supervise(command));
        try {
            process.started.join();
            return process;
        } catch (CompletionException e) {
            throw new IOException(Printable.reason(Completions.cause(e)), e);
        }
    }

    private void supervise(ProcessBuilder command) {
        try {
            Process process = family.start(command);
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
        family.noteDescendants();
    }

    /** Stops the program and all that it has started, and waits for that. Its stderr stays open for its last words. */
    void terminate() {
        if (!family.terminate(grace)) {
            log.warn(
                    "A builder process or one of its descendants survived SIGKILL: pid={}",
                    started.join().pid());
        }
    }
}
