package dev.grapevine.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeMirrorTest {
    @TempDir
    private Path volume;

    @TempDir
    private Path copy;

    private boolean update() throws IOException {
        return new VolumeMirror(volume, copy, List.of("own-msp", "own-tls")).update();
    }

    /** Writes a version as the kubelet does. Each file contains the version's name. */
    private void publish(String version, String... files) throws IOException {
        for (String name : files) {
            Path file = volume.resolve(version).resolve(name);
            Files.createDirectories(file.getParent());
            Files.writeString(file, version);
        }
        Files.deleteIfExists(volume.resolve("..data"));
        Files.createSymbolicLink(volume.resolve("..data"), Path.of(version));
    }

    private List<Path> storedFiles() throws IOException {
        try (Stream<Path> all = Files.walk(copy)) {
            return all.filter(Files::isRegularFile).toList();
        }
    }

    @Test
    void followsItsOwnDirectoriesAndKeepsNoOtherKey() throws IOException {
        publish("..1", "own-msp/keystore/key", "own-msp/cacerts/old", "other-tls/key");
        assertThat(update()).isTrue();
        assertThat(copy.resolve("own-msp/keystore/key")).hasContent("..1");
        assertThat(Files.exists(copy.resolve("own-tls"))).isFalse();

        publish("..2", "own-msp/keystore/key", "own-tls/key", "other-tls/key");
        assertThat(update()).isTrue();
        assertThat(update()).isFalse();

        assertThat(copy.resolve("own-msp/keystore/key")).hasContent("..2");
        assertThat(copy.resolve("own-tls/key")).hasContent("..2");
        assertThat(storedFiles()).hasSize(2);
    }

    @Test
    void aFailedUpdateChangesNothingAndCanBeRepeated() throws IOException {
        publish("..1", "own-msp/key", "own-tls/key");
        update();
        publish("..2", "own-msp/key", "own-tls/key");
        Path unreadable = Files.createSymbolicLink(volume.resolve("..2/own-tls/ca"), Path.of("nowhere"));

        assertThatIOException().isThrownBy(this::update);
        assertThat(copy.resolve("own-msp/key")).hasContent("..1");

        Files.delete(unreadable);
        assertThat(update()).isTrue();
        assertThat(copy.resolve("own-msp/key")).hasContent("..2");
    }
}
