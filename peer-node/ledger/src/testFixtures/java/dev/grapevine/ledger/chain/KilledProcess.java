package dev.grapevine.ledger.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.ChildJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Java processes that commit blocks until SIGKILL ends them. They say {@code open HEIGHT} once, and {@code durable HEIGHT} for
 * each block that was acknowledged; whoever runs them is the witness at the other end of the pipe.
 *
 * @param libraries where the first process unpacks RocksDB's native library for the others; none can clean up after itself
 */
public record KilledProcess(Class<?> main, Path libraries) {
    /**
     * The life of one process.
     *
     * @param opened the height at which it began
     * @param acknowledged the height that it acknowledged last
     */
    public record Life(long opened, long acknowledged) {}

    /** Starts the process and kills it after so many acknowledgements. */
    public Life live(int acknowledgements, String... arguments) throws IOException, InterruptedException {
        Process process = builder(128, arguments).start();
        try (BufferedReader words = process.inputReader()) {
            long opened = height(words.readLine(), "open ");
            long last = opened;
            for (int i = 0; i < acknowledgements; i++) {
                last = height(words.readLine(), "durable ");
            }
            // Through the handle: Process itself would close the pipe and with it what was acknowledged last.
            process.toHandle().destroyForcibly();
            for (String line = words.readLine(); line != null; line = words.readLine()) {
                // The kill may cut the last line short, but what the pipe delivered whole was acknowledged.
                last = line.matches("durable \\d+") ? height(line, "durable ") : last;
            }
            process.waitFor();
            return new Life(opened, last);
        }
    }

    /** Runs the process to its end with a heap of this size, and returns its exit code. That is 3 if the heap was too small. */
    public int finish(int heapMebibytes, String... arguments) throws IOException, InterruptedException {
        return builder(heapMebibytes, arguments)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }

    private ProcessBuilder builder(int heapMebibytes, String... arguments) {
        ProcessBuilder builder = ChildJvm.of(main)
                .options(
                        "-Xmx" + heapMebibytes + "m",
                        "-XX:+ExitOnOutOfMemoryError",
                        // Without a race of signature providers it is ready sooner.
                        "-Dgrapevine.signatures=bouncycastle",
                        "-Djava.library.path=" + libraries)
                .builder(arguments)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().put("ROCKSDB_SHAREDLIB_DIR", libraries.toString());
        return builder;
    }

    private static long height(String line, String word) {
        assertThat(line).as("what the process says").startsWith(word);
        return Long.parseLong(line.substring(word.length()));
    }
}
