package dev.grapevine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script {@code grapevine} with a Maven that writes the jar, and then reads its exit code from its input. */
@DisabledOnOs(OS.WINDOWS)
@Tag("system")
@Timeout(60)
class CheckoutScriptTest {
    private Path checkout;

    @BeforeEach
    void createCheckout(@TempDir Path directory) throws IOException {
        checkout = directory.resolve("my checkout");
        Files.createDirectories(checkout.resolve("config"));
        Files.copy(Checkout.path("grapevine"), checkout.resolve("grapevine"));
        Files.writeString(checkout.resolve("config/launch"), "echo launched\n");
        Path maven = Files.writeString(checkout.resolve("mvn"), """
                #!/bin/sh
                mkdir -p cli/target/command/laboratory && touch cli/target/command/grapevine.jar
                echo '[INFO] Building Grapevine cli 1.0 [1/2]'
                read -r status && exit "$status"
                """);
        assertThat(maven.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void aSecondCommandWaitsForTheBuildOfTheFirst() throws IOException {
        Process first = startUntil("[1/2] Grapevine cli");
        Process second = startUntil("waiting for the build");

        assertThat(finish(first, 0)).contains("launched");
        second.getOutputStream().close();
        assertThat(second.inputReader().lines()).contains("launched").noneMatch(line -> line.contains("compiling"));
    }

    @Test
    void aFailedOrKilledBuildIsRepeated() throws Exception {
        assertThat(finish(startUntil("[1/2]"), 1)).contains("the build failed").doesNotContain("launched");
        startUntil("[1/2]").destroyForcibly().waitFor();

        assertThat(finish(startUntil("[1/2]"), 0)).contains("launched");
    }

    private Process startUntil(String text) throws IOException {
        ProcessBuilder command =
                new ProcessBuilder("bash", checkout.resolve("grapevine").toString()).redirectErrorStream(true);
        command.environment().put("PATH", checkout + ":" + System.getenv("PATH"));
        Process process = command.start();
        assertThat(process.inputReader().lines().anyMatch(line -> line.contains(text)))
                .as(text)
                .isTrue();
        return process;
    }

    private static String finish(Process process, int mavenStatus) throws IOException {
        process.getOutputStream().write((mavenStatus + "\n").getBytes(StandardCharsets.UTF_8));
        process.getOutputStream().close();
        return String.join("\n", process.inputReader().lines().toList());
    }
}
