package dev.grapevine.base.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileLookupTest {
    @TempDir
    private Path directory;

    @Test
    void aMissingFileIsAbsentAndSoIsAPathThroughAFile() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        Path child = Files.createDirectory(directory.resolve("child"));

        assertThat(FileLookup.exists(directory.resolve("missing/too"))).isFalse();
        assertThat(FileLookup.exists(file.resolve("below/it"))).isFalse();
        assertThat(FileLookup.entries(directory.resolve("missing"))).isEmpty();
        assertThat(FileLookup.entries(directory)).containsExactly(child, file);
        assertThat(FileLookup.files(directory)).containsExactly(file);
    }

    @Test
    void whatLiesBehindABrokenLinkIsUnknown() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link"), Path.of("volume"));

        assertThatThrownBy(() -> FileLookup.exists(link.resolve("mark")))
                .hasMessageStartingWith(link + " is a link to volume");
        assertThatThrownBy(() -> FileLookup.entries(link)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> FileLookup.files(directory)).isInstanceOf(IOException.class);
        assertThat(FileLookup.exists(link, LinkOption.NOFOLLOW_LINKS)).isTrue();
    }

    @Test
    void anyOtherErrorIsThrown() throws IOException {
        Path cycle = Files.createSymbolicLink(directory.resolve("cycle"), Path.of("cycle"));

        assertThatThrownBy(() -> FileLookup.existsUnchecked(cycle.resolve("mark")))
                .hasMessageContaining(cycle.toString());
    }
}
