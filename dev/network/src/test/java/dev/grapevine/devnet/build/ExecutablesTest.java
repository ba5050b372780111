package dev.grapevine.devnet.build;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExecutablesTest {
    @TempDir
    Path directory;

    @Test
    void windowsGetsTheBatchFileBesideAShellScript() throws IOException {
        Path tools = Files.createDirectory(directory.resolve("Program Files"));
        Files.createFile(tools.resolve("npm"));
        Path npm = Files.createFile(tools.resolve("npm.cmd"));
        Files.createFile(directory.resolve("gradlew"));
        Path wrapper = Files.createFile(directory.resolve("gradlew.bat"));
        Executables windows = new Executables(true, directory + ";;\"" + tools + "\"");

        assertThat(windows.installed("npm")).isEqualTo(npm.toString());
        assertThat(windows.installed("mvn")).isEqualTo("mvn");
        assertThat(windows.ofProject(directory, "gradlew")).contains(wrapper.toString());
        assertThat(windows.ofProject(directory, "mvnw")).isEmpty();
    }
}
