package dev.grapevine.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.ChildJvm;
import dev.grapevine.base.Syncs;
import dev.grapevine.data.Scope;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.LeaseVotes;
import dev.grapevine.proto.health.HealthFinding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileDataStorageTest {

    @Test
    void entriesAndVotesAreSyncedWhenTheirWriteReturns(@TempDir Path folder) throws IOException {
        FileDataStorage storage = new FileDataStorage(folder);
        List<DataEntries> entries =
                List.of(DataEntries.newBuilder().setScope("any").build());

        storage.save(Scope.EVERYBODY, entries);
        assertThat(Syncs.unsynced(folder, "data-.*")).isEmpty();
        storage.append(Scope.EVERYBODY, entries);
        assertThat(Syncs.unsynced(folder, "data-.*")).isEmpty();
        storage.saveVotes(LeaseVotes.getDefaultInstance());
        assertThat(Syncs.unsynced(folder, "lease-votes")).isEmpty();
    }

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
        assertThat(storage.damage()).map(HealthFinding::name).containsExactly("data_damaged");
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

    @Test
    void aFailedReadIsAFailedHealthCheckAndNotAnEmptyScope(@TempDir Path folder) throws IOException {
        FileDataStorage storage = new FileDataStorage(folder);
        storage.save(Scope.EVERYBODY, List.of());
        Path file;
        try (Stream<Path> files = Files.list(folder)) {
            file = files.findFirst().orElseThrow();
        }
        Files.delete(file);
        Files.createDirectory(file);

        assertThatThrownBy(() -> storage.load(Scope.EVERYBODY)).isInstanceOf(UncheckedIOException.class);
        assertThat(storage.failures()).singleElement().asString().contains("cannot be read");

        Files.delete(file);
        assertThat(storage.load(Scope.EVERYBODY)).isEmpty();
        assertThat(storage.failures()).isEmpty();
    }

    @Test
    @Tag("full")
    void aFileMayBeLargerThanTheHeap(@TempDir Path folder) throws Exception {
        ChildJvm.Result result = ChildJvm.of(LargeFile.class).options("-Xmx32m").run(folder.toString());

        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    /** Saves 32 MiB, appends as much, and reads all of it. */
    static final class LargeFile {
        private LargeFile() {}

        public static void main(String[] arguments) {
            FileDataStorage storage = new FileDataStorage(Path.of(arguments[0]));
            List<DataEntries> records = Collections.nCopies(
                    256,
                    DataEntries.newBuilder()
                            .addIdentities(ByteString.copyFrom(new byte[128 << 10]))
                            .build());
            storage.save(Scope.EVERYBODY, records);
            storage.append(Scope.EVERYBODY, records);
            AtomicInteger read = new AtomicInteger();
            storage.replay(Scope.EVERYBODY, batch -> read.incrementAndGet());
            assertThat(read).hasValue(2 * records.size());
        }
    }
}
