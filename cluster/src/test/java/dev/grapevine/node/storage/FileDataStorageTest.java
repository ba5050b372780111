package dev.grapevine.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.data.Scope;
import dev.grapevine.proto.extension.DataEntries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDataStorageTest {
    @Test
    void aTornOrDamagedRecordCostsNoOtherOneAndTheFileIsKept(@TempDir Path folder) throws IOException {
        FileDataStorage storage = new FileDataStorage(folder);
        storage.save(
                Scope.EVERYBODY,
                List.of(DataEntries.newBuilder().setScope("first").build()));
        Path file;
        try (Stream<Path> files = Files.list(folder)) {
            file = files.findFirst().orElseThrow();
        }
        int first = (int) Files.size(file);
        storage.append(
                Scope.EVERYBODY,
                List.of(DataEntries.newBuilder().setScope("second").build()));
        assertThat(storage.load(Scope.EVERYBODY)).map(DataEntries::getScope).containsExactly("first", "second");
        byte[] whole = Files.readAllBytes(file);

        for (int place = first + 1; place < whole.length; place++) {
            byte[] flipped = whole.clone();
            flipped[place] ^= 8;
            for (byte[] damaged : List.of(flipped, Arrays.copyOf(whole, place))) {
                Files.write(file, damaged);
                assertThat(storage.load(Scope.EVERYBODY))
                        .map(DataEntries::getScope)
                        .containsExactly("first");
                assertThat(Path.of(file + ".damaged")).hasBinaryContent(damaged);
                Files.delete(Path.of(file + ".damaged"));
            }
        }

        whole[first - 1] ^= 8;
        Files.write(file, whole);
        assertThat(storage.load(Scope.EVERYBODY)).map(DataEntries::getScope).containsExactly("second");
        storage.save(Scope.EVERYBODY, List.of());
        storage.keepCopy(Scope.EVERYBODY);
        assertThat(Path.of(file + ".damaged")).hasBinaryContent(whole);
    }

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
