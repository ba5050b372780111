package dev.grapevine.node.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.data.Scope;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.DataLease;
import dev.grapevine.proto.extension.LeaseVotes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Damages the files of shared data and votes at every offset, and checks that their writes are synced. */
class StorageDamageTest {
    private static final LeaseVotes VOTES = LeaseVotes.newBuilder()
            .setFloor(7)
            .addGiven(DataLease.newBuilder().setName("report").setToken(8).setDuration(60_000))
            .build();
    private static final List<DataEntries> RECORDS = Stream.of("first", "second")
            .map(name -> DataEntries.newBuilder().setScope(name).build())
            .toList();

    @TempDir
    Path directory;

    private Path onlyFile() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.findFirst().orElseThrow();
        }
    }

    /** Leaves out the empty file, which counts as a lost disk. */
    private static List<byte[]> flipsAndCuts(byte[] whole) {
        List<byte[]> all = new ArrayList<>();
        for (int bit = 0; bit < 8 * whole.length; bit++) {
            byte[] flipped = whole.clone();
            flipped[bit / 8] ^= (byte) (1 << (bit % 8));
            all.add(flipped);
        }
        IntStream.range(1, whole.length).forEach(length -> all.add(Arrays.copyOf(whole, length)));
        return all;
    }

    @Test
    void damagedVotesAreNeverUsedAndThoseOfEarlierVersionsAre() throws IOException {
        FileDataStorage storage = new FileDataStorage(directory);
        storage.saveVotes(VOTES);
        assertThat(storage.loadVotes()).isEqualTo(VOTES);
        Path file = onlyFile();
        for (byte[] damaged : flipsAndCuts(Files.readAllBytes(file))) {
            Files.write(file, damaged);
            assertThatThrownBy(storage::loadVotes).hasMessageContaining("is damaged");
        }
        Files.write(file, VOTES.toByteArray());
        assertThat(storage.loadVotes()).isEqualTo(VOTES);
    }

    /** A record that seems to have no checksum counts as one of an earlier version, whose signatures are verified again. */
    @Test
    @Tag("full")
    void noChangedRecordPassesAsChecked() throws IOException {
        FileDataStorage storage = new FileDataStorage(directory);
        storage.save(Scope.EVERYBODY, RECORDS);
        List<DataEntries> saved = storage.load(Scope.EVERYBODY);
        Path file = onlyFile();
        for (byte[] damaged : flipsAndCuts(Files.readAllBytes(file))) {
            Files.write(file, damaged);
            assertThat(storage.load(Scope.EVERYBODY))
                    .filteredOn(DataEntries::hasChecksum)
                    .isSubsetOf(saved);
        }
    }

    /** Returns the states in which a power cut can leave a file: its unsynced end is cut anywhere, or is zeroed from there. */
    private static List<byte[]> afterPowerCut(byte[] written, int synced) {
        return IntStream.rangeClosed(synced, written.length)
                .mapToObj(length -> Arrays.copyOf(written, length))
                .flatMap(cut -> Stream.of(cut, Arrays.copyOf(cut, written.length)))
                .toList();
    }

    @Test
    void aPowerCutDuringAnAppendKeepsTheConfirmedRecords() throws IOException {
        FileDataStorage storage = new FileDataStorage(directory);
        storage.save(Scope.EVERYBODY, RECORDS.subList(0, 1));
        Path file = onlyFile();
        int synced = (int) Files.size(file);
        storage.append(Scope.EVERYBODY, RECORDS.subList(1, 2));
        List<DataEntries> both = storage.load(Scope.EVERYBODY);

        for (byte[] left : afterPowerCut(Files.readAllBytes(file), synced)) {
            Files.write(file, left);
            assertThat(new FileDataStorage(directory).load(Scope.EVERYBODY))
                    .startsWith(both.get(0))
                    .isSubsetOf(both);
        }
    }

    @Test
    @Tag("full")
    void aPowerCutDuringAReplacementKeepsTheConfirmedVotes() throws IOException {
        FileDataStorage storage = new FileDataStorage(directory);
        storage.saveVotes(VOTES);
        Path unfinished = Path.of(onlyFile() + ".new");
        LeaseVotes next = VOTES.toBuilder().addGiven(VOTES.getGiven(0)).build();

        for (byte[] left : afterPowerCut(VotesEncoding.encode(next).toByteArray(), 0)) {
            Files.write(unfinished, left);
            assertThat(storage.loadVotes()).isEqualTo(VOTES);
            storage.saveVotes(VOTES);
            assertThat(unfinished).doesNotExist();
        }
    }

    /** The flight recorder reports each write and each sync. */
    @Test
    @Tag("full")
    @DisabledOnOs(OS.WINDOWS)
    void nothingIsLeftForAPowerCutToLose(@TempDir Path recordings) throws IOException {
        FileDataStorage storage = new FileDataStorage(directory);
        Path trace = recordings.resolve("trace.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileWrite").withoutThreshold();
            recording.enable("jdk.FileForce").withoutThreshold();
            recording.start();
            storage.save(Scope.EVERYBODY, RECORDS);
            storage.append(Scope.EVERYBODY, RECORDS);
            storage.saveVotes(VOTES);
            recording.dump(trace);
        }
        String steps = RecordingFile.readAllEvents(trace).stream()
                .filter(event -> String.valueOf(event.getString("path")).startsWith(directory.toString()))
                .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                .map(this::describe)
                .collect(Collectors.joining(" "));
        assertThat(steps).matches("(write )+sync directory (write )+sync (write )+sync directory");
    }

    private String describe(RecordedEvent event) {
        if (event.getEventType().getName().equals("jdk.FileWrite")) {
            return "write";
        }
        return Path.of(event.getString("path")).equals(directory) ? "directory" : "sync";
    }
}
