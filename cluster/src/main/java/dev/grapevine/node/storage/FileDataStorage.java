package dev.grapevine.node.storage;

import com.google.protobuf.ByteString;
import dev.grapevine.data.DataStorage;
import dev.grapevine.data.Scope;
import dev.grapevine.proto.DurableFile;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.Sha256;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.LeaseVotes;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shared data in a file for each scope, named by a hash of its name. What cannot be read or written costs a warning, never a start: the other
 * members have the data too.
 */
public final class FileDataStorage implements DataStorage {
    private static final Logger log = LoggerFactory.getLogger(FileDataStorage.class);
    private static final int DIGITS = 16;

    /** A write that is never repeated, because its channel was left or no lease is asked for, is reported this long. */
    private static final Duration REPORTED = Duration.ofMinutes(2);

    private final Path folder;
    private final Map<DurableFile, Failure> failures = new ConcurrentHashMap<>();

    private record Failure(Instant at, String reason) {}

    public FileDataStorage(Path folder) {
        this.folder = folder;
    }

    private DurableFile file(Scope scope) {
        String name = Hex.of(Sha256.of(ByteString.copyFromUtf8(scope.name())));
        return new DurableFile(folder.resolve("data-" + name.substring(0, DIGITS)));
    }

    @Override
    public List<DataEntries> load(Scope scope) {
        List<DataEntries> saved = new ArrayList<>();
        try {
            ByteArrayInputStream input =
                    new ByteArrayInputStream(file(scope).read().orElse(new byte[0]));
            while (input.available() > 0) {
                saved.add(DataEntries.parseDelimitedFrom(input));
            }
        } catch (IOException e) {
            log.warn("Shared data file is damaged; other members will supply the rest: {}", file(scope), e);
        }
        return saved;
    }

    @Override
    public void save(Scope scope, List<DataEntries> entries) {
        try (ByteArrayOutputStream output = new ByteArrayOutputStream()) {
            for (DataEntries each : entries) {
                each.writeDelimitedTo(output);
            }
            replace(file(scope), output.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private DurableFile votes() {
        return new DurableFile(folder.resolve("lease-votes"));
    }

    @Override
    public LeaseVotes loadVotes() throws IOException {
        return LeaseVotes.parseFrom(votes().read().orElse(new byte[0]));
    }

    @Override
    public void saveVotes(LeaseVotes saved) throws IOException {
        replace(votes(), saved.toByteArray());
    }

    private void replace(DurableFile file, byte[] content) throws IOException {
        try {
            file.replace(content);
            failures.remove(file);
        } catch (IOException e) {
            failures.put(file, new Failure(Instant.now(), Printable.reason(e)));
            throw e;
        }
    }

    /** The files whose latest write has failed. From any thread. */
    public List<HealthFinding> failures() {
        failures.values().removeIf(failure -> failure.at().plus(REPORTED).isBefore(Instant.now()));
        return failures.entrySet().stream()
                .map(failed -> Problem.DATA_UNWRITABLE.of(
                        "shared data",
                        "cannot be written to " + failed.getKey() + ": "
                                + failed.getValue().reason()))
                .toList();
    }
}
