package dev.grapevine.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.data.Scope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDataStorageTest {
    @Test
    void aFailedSaveIsAFailedHealthCheckUntilASaveSucceeds(@TempDir Path folder) throws IOException {
        FileDataStorage storage = new FileDataStorage(folder.resolve("absent"));

        assertThatThrownBy(() -> storage.save(Scope.EVERYBODY, List.of())).isInstanceOf(UncheckedIOException.class);
        assertThat(storage.failures()).singleElement().asString().contains("cannot be written");

        Files.createDirectory(folder.resolve("absent"));
        storage.save(Scope.EVERYBODY, List.of());
        assertThat(storage.failures()).isEmpty();
    }
}
