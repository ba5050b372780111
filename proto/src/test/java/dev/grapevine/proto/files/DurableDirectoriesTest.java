package dev.grapevine.proto.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.proto.Syncs;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurableDirectoriesTest {
    @TempDir
    Path root;

    @Test
    void syncsEachDirectoryThatGetsANewNameAndNoOther() throws Exception {
        Files.createDirectory(root.resolve("old"));
        Path directory = root.resolve("old/new/newest");

        assertThat(Syncs.during(root, () -> DurableDirectories.create(directory)))
                .containsExactly("old/new", "old");
        assertThat(directory).isDirectory();
    }

    @Test
    void leavesALinkToADirectoryAlone() throws Exception {
        Path link = Files.createSymbolicLink(root.resolve("link"), Files.createDirectory(root.resolve("volume")));

        assertThat(Syncs.during(root, () -> DurableDirectories.create(link))).isEmpty();
        assertThat(link).isSymbolicLink();
    }

    @Test
    void refusesAFileInTheWay() throws Exception {
        Path file = Files.createFile(root.resolve("file"));

        assertThatThrownBy(() -> DurableDirectories.create(file)).isInstanceOf(FileSystemException.class);
        assertThatThrownBy(() -> DurableDirectories.create(file.resolve("below")))
                .isInstanceOf(FileSystemException.class);
    }
}
