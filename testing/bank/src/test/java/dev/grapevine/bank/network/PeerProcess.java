package dev.grapevine.bank.network;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import dev.grapevine.bank.checks.Journal;
import dev.grapevine.bank.checks.PeersDoNotCrash;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.node.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** One life of a peer's process. Its log goes through a pipe, so that a limit on the size of its files does not cut the log. */
final class PeerProcess {
    private final String name;
    private final Process process;
    private final Path temporary;
    private final Semaphore sessionsClosed = new Semaphore(0);
    private volatile CompletableFuture<MemoryReport> measured = new CompletableFuture<>();
    private volatile boolean mayExit;

    /** Starts the peer whose {@code core.yaml} is in {@code directory}. */
    PeerProcess(String name, Path directory, Map<String, String> variables, Journal journal) throws IOException {
        this.name = name;
        this.temporary = Files.createDirectories(directory.resolve("tmp"));
        ProcessBuilder builder = new ProcessBuilder(command(directory)).redirectErrorStream(true);
        builder.environment().keySet().removeIf(variable -> variable.startsWith("CORE_"));
        builder.environment().putAll(variables);
        this.process = builder.start();
        Thread logger = new Thread(() -> copyLog(directory.resolveSibling(name + ".log"), journal), name + "-log");
        logger.setDaemon(true);
        logger.start();
    }

    /** The options keep CPU time and memory low. A leak ends the process, since the heap is small. */
    private List<String> command(Path directory) {
        return ChildJvm.of(PeerMain.class)
                .logging()
                .options(
                        "-Xms48m",
                        "-Xmx192m",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-XX:+IgnoreUnrecognizedVMOptions",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:-BytecodeVerificationRemote",
                        "-Djavax.net.ssl.trustStore=NONE",
                        "-Dio.grpc.netty.shaded.io.netty.jfr.enabled=false",
                        "-Djava.io.tmpdir=" + temporary)
                .command("node", "start", "--config=" + directory.resolve("core.yaml"));
    }

    private void copyLog(Path file, Journal journal) {
        try (BufferedReader lines = process.inputReader(UTF_8);
                PrintWriter log = new PrintWriter(Files.newBufferedWriter(file, CREATE, APPEND), true)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                log.println(line);
                if (line.contains(PeerMain.SESSIONS_CLOSED)) {
                    sessionsClosed.release();
                }
                if (line.contains(MemoryReport.MARK)) {
                    measured.complete(MemoryReport.parse(line));
                }
                if (line.contains("Exception") || line.contains("Error")) {
                    journal.add(new PeersDoNotCrash.Logged(name, line));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        int exitCode = process.onExit().join().exitValue();
        if (!mayExit) {
            journal.add(new PeersDoNotCrash.Exited(name, exitCode));
        }
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Sets whether an exit of the process is expected, and so is no crash. */
    void mayExit(boolean expected) {
        mayExit = expected;
    }

    /** Sends SIGKILL, and removes the native libraries that the process had unpacked. */
    void kill() {
        mayExit = true;
        process.toHandle().destroyForcibly();
        process.onExit().join();
        Directories.delete(temporary);
    }

    /** Makes writes beyond an offset fail in all files of the process; {@code unlimited} lifts the limit. */
    void limitFileSize(String bytes) throws IOException, InterruptedException {
        run("prlimit", "--pid=" + process.pid(), "--fsize=" + bytes + ":");
    }

    /** Has the process close its sessions with SoftHSM, and waits until it has. */
    void closeHsmSessions() throws IOException, InterruptedException {
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
        if (!sessionsClosed.tryAcquire(Client.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IOException(name + " has not closed its sessions");
        }
    }

    MemoryReport memory() {
        CompletableFuture<MemoryReport> report = new CompletableFuture<>();
        measured = report;
        try {
            process.getOutputStream().write(PeerMain.MEASURE);
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new AssertionError(name + " has exited", e);
        }
        Await.until(name + " has measured its memory", () -> report.isDone() || !process.isAlive());
        if (!report.isDone()) {
            throw new AssertionError(name + " has exited");
        }
        return report.join();
    }

    /** Sends a signal, unless the process has exited. */
    void signal(String name) throws IOException, InterruptedException {
        if (process.isAlive()) {
            run("sh", "-c", "kill -" + name + " " + process.pid());
        }
    }

    private static void run(String... command) throws IOException, InterruptedException {
        Process tool = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(tool.getInputStream().readAllBytes(), UTF_8);
        if (tool.waitFor() != 0) {
            throw new IOException(String.join(" ", command) + " has failed: " + output);
        }
    }
}
