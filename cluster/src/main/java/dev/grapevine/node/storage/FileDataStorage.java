package dev.grapevine.node.storage;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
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
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32C;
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

    private Path path(Scope scope, String suffix) {
        String name = Hex.of(Sha256.of(ByteString.copyFromUtf8(scope.name())));
        return folder.resolve("data-" + name.substring(0, DIGITS) + suffix);
    }

    private DurableFile file(Scope scope) {
        return new DurableFile(path(scope, ""));
    }

    @Override
    public List<DataEntries> load(Scope scope) {
        List<DataEntries> saved = new ArrayList<>();
        IOException damage = null;
        try {
            CodedInputStream input =
                    CodedInputStream.newInstance(file(scope).read().orElse(new byte[0]));
            while (!input.isAtEnd()) {
                ByteString record = input.readBytes();
                try {
                    saved.add(decode(record, !saved.isEmpty() && saved.get(0).hasChecksum()));
                } catch (IOException e) {
                    damage = e;
                }
            }
        } catch (IOException e) {
            damage = e;
        }
        if (damage != null) {
            log.warn("Shared data file is damaged; other members will supply the rest: {}", file(scope), damage);
            keepCopy(scope);
        }
        return saved;
    }

    private static DataEntries decode(ByteString record, boolean needsChecksum) throws IOException {
        DataEntries batch = DataEntries.parseFrom(record);
        if ((needsChecksum || batch.hasChecksum() || batch.getRetiredCount() > 0)
                && !batch.equals(withChecksum(batch))) {
            throw new IOException("a record has a wrong checksum");
        }
        return batch;
    }

    /** Keeps the first and the latest damaged file. A link needs no room, and each run replaces the file before it appends. */
    @Override
    public void keepCopy(Scope scope) {
        Path copy = path(scope, Files.exists(path(scope, ".damaged")) ? ".damaged-again" : ".damaged");
        try {
            Files.deleteIfExists(copy);
            try {
                Files.createLink(copy, path(scope, ""));
            } catch (IOException | UnsupportedOperationException e) {
                Files.copy(path(scope, ""), copy);
            }
            log.warn("Keeping a copy of a shared data file: {}", copy);
        } catch (IOException e) {
            log.warn("Cannot keep a copy of a shared data file: {}", copy, e);
        }
    }

    private static DataEntries withChecksum(DataEntries batch) {
        CRC32C checksum = new CRC32C();
        checksum.update(batch.toBuilder().clearChecksum().build().toByteArray());
        return batch.toBuilder().setChecksum((int) checksum.getValue()).build();
    }

    private static byte[] encode(List<DataEntries> entries) throws IOException {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        for (DataEntries each : entries) {
            withChecksum(each).writeDelimitedTo(output);
        }
        return output.toByteArray();
    }

    @Override
    public void save(Scope scope, List<DataEntries> entries) {
        try {
            replace(file(scope), encode(entries));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void append(Scope scope, List<DataEntries> entries) {
        try (FileChannel channel = FileChannel.open(path(scope, ""), StandardOpenOption.APPEND)) {
            ByteBuffer bytes = ByteBuffer.wrap(encode(entries));
            while (bytes.hasRemaining()) {
                channel.write(bytes);
            }
            channel.force(true);
        } catch (IOException e) {
            failures.put(file(scope), new Failure(Instant.now(), Printable.reason(e)));
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void setAside(Scope scope, List<DataEntries> entries) {
        DurableFile aside = new DurableFile(path(scope, ".aside"));
        try {
            ByteArrayOutputStream all = new ByteArrayOutputStream();
            all.writeBytes(aside.read().orElse(new byte[0]));
            all.writeBytes(encode(entries));
            replace(aside, all.toByteArray());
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
