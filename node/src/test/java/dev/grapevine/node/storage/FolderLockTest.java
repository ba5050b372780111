package dev.grapevine.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderLockTest {
    private static final FolderFormat FORMAT = new FolderFormat(2);

    @TempDir
    Path folder;

    @Test
    void givesAFolderToOneAtATime() throws IOException {
        try (FolderLock first = FolderLock.take(folder, FORMAT, Duration.ZERO, () -> false)) {
            assertThatThrownBy(() -> FolderLock.take(folder, FORMAT, Duration.ofMillis(1), () -> false))
                    .hasMessageContaining("another process is using " + folder);
            assertThatThrownBy(() -> FolderLock.take(folder, FORMAT, Duration.ofMinutes(1), () -> true))
                    .hasMessageContaining("another process is using " + folder);
        }

        FolderLock.take(folder, FORMAT, Duration.ZERO, () -> false).close();
    }

    @Test
    void leavesAFolderOfANewerVersionAsItIs() throws IOException {
        Files.writeString(folder.resolve("format"), "3\n");

        assertThatThrownBy(() -> FolderLock.take(folder, FORMAT, Duration.ZERO, () -> false))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(folder + " was written by a newer version: its format is 3");

        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).containsExactly(folder.resolve("format"));
        }
        assertThat(folder.resolve("format")).hasContent("3\n");
        FolderLock.take(folder, new FolderFormat(3), Duration.ZERO, () -> false).close();
    }

    @Test
    void numbersAFolderOfAnEarlierVersion() throws IOException {
        FolderLock.take(folder, new FolderFormat(1), Duration.ZERO, () -> false).close();
        FolderLock.take(folder, FORMAT, Duration.ZERO, () -> false).close();

        assertThat(folder.resolve("format")).hasContent("2\n");
    }

    @Test
    void refusesAFolderWhoseNumberIsDamaged() throws IOException {
        Files.writeString(folder.resolve("format"), "");

        assertThatThrownBy(() -> FolderLock.take(folder, FORMAT, Duration.ZERO, () -> false))
                .hasMessageContaining("does not contain a valid format number");

        Files.delete(folder.resolve("format"));
        FolderLock.take(folder, FORMAT, Duration.ZERO, () -> false).close();
        assertThat(folder.resolve("format")).hasContent("2\n");
    }
}
