package dev.grapevine.power;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Runs the system's programs, whose syncs are not reported. */
final class Programs {
    private Programs() {}

    static void run(Object... words) throws IOException {
        List<String> command = Stream.of(words).map(String::valueOf).toList();
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().remove("LD_PRELOAD");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(String.join(" ", command) + " has failed: " + output.strip());
        }
    }
}
