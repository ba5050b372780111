package dev.grapevine.node.storage;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Printable;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.data.DataStorage;
import dev.grapevine.data.Scope;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.LeaseVotes;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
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

    private static final Duration DAMAGE_REPORTED = Duration.ofHours(1);

    private final Path folder;
    private final Map<Scope, Instant> damaged = new ConcurrentHashMap<>();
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
        replay(scope, saved::add);
        return saved;
    }

    @Override
    public void replay(Scope scope, Consumer<DataEntries> reader) {
        try (InputStream input = Files.newInputStream(path(scope, ""))) {
            read(CodedInputStream.newInstance(input), reader);
        } catch (NoSuchFileException e) {
            log.debug("No shared data has been saved: {}", file(scope));
        } catch (InvalidProtocolBufferException e) {
            log.warn("Shared data file is damaged; other members will supply the rest: {}", file(scope), e);
            keepCopy(scope);
        } catch (IOException e) {
            failed("read from", file(scope), e);
            throw new UncheckedIOException(e);
        }
        failures.remove(file(scope));
    }

    /** Passes on all good records before it reports a damaged one. */
    private static void read(CodedInputStream input, Consumer<DataEntries> reader) throws IOException {
        InvalidProtocolBufferException damage = null;
        DataEntries first = null;
        while (!input.isAtEnd()) {
            ByteString record = input.readBytes();
            input.resetSizeCounter();
            try {
                DataEntries batch = decode(record, first != null && first.hasChecksum());
                first = first == null ? batch : first;
                reader.accept(batch);
            } catch (InvalidProtocolBufferException e) {
                damage = e;
            }
        }
        if (damage != null) {
            throw damage;
        }
    }

    private static DataEntries decode(ByteString record, boolean needsChecksum) throws InvalidProtocolBufferException {
        DataEntries batch = DataEntries.parseFrom(record);
        if ((needsChecksum || batch.hasChecksum() || batch.getRetiredCount() > 0)
                && !batch.equals(withChecksum(batch))) {
            throw new InvalidProtocolBufferException("a record has a wrong checksum");
        }
        return batch;
    }

    /** Keeps the first and the latest damaged file. A link needs no room, and each run replaces the file before it appends. */
    @Override
    public void keepCopy(Scope scope) {
        damaged.put(scope, Instant.now());
        Path copy = path(scope, FileLookup.existsUnchecked(path(scope, ".damaged")) ? ".damaged-again" : ".damaged");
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

    /** Encodes each record only when the stream reaches it. */
    @SuppressWarnings("JdkObsolete") // SequenceInputStream takes only an Enumeration
    private static InputStream encode(List<DataEntries> entries) {
        Iterator<DataEntries> remaining = entries.iterator();
        return new SequenceInputStream(new Enumeration<InputStream>() {
            @Override
            public boolean hasMoreElements() {
                return remaining.hasNext();
            }

            @Override
            public InputStream nextElement() {
                ByteArrayOutputStream record = new ByteArrayOutputStream();
                try {
                    withChecksum(remaining.next()).writeDelimitedTo(record);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                return new ByteArrayInputStream(record.toByteArray());
            }
        });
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
            encode(entries).transferTo(Channels.newOutputStream(channel));
            channel.force(true);
        } catch (IOException e) {
            failed("written to", file(scope), e);
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void setAside(Scope scope, List<DataEntries> entries) {
        DurableFile aside = new DurableFile(path(scope, ".aside"));
        try {
            InputStream earlier = new ByteArrayInputStream(aside.read().orElse(new byte[0]));
            replace(aside, new SequenceInputStream(earlier, encode(entries)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private DurableFile votes() {
        return new DurableFile(folder.resolve("lease-votes"));
    }

    @Override
    public LeaseVotes loadVotes() throws IOException {
        return VotesEncoding.decode(votes().read().orElse(new byte[0]))
                .orElseThrow(() ->
                        new IOException(votes() + " is damaged; delete it, and this voter recovers from the others"));
    }

    @Override
    public void saveVotes(LeaseVotes saved) throws IOException {
        replace(votes(), VotesEncoding.encode(saved).newInput());
    }

    private void replace(DurableFile file, InputStream content) throws IOException {
        try {
            file.replaceWith(content);
            failures.remove(file);
        } catch (IOException e) {
            failed("written to", file, e);
            throw e;
        }
    }

    private void failed(String access, DurableFile file, IOException cause) {
        failures.put(
                file, new Failure(Instant.now(), "cannot be " + access + " " + file + ": " + Printable.reason(cause)));
    }

    /** The files whose latest read or write has failed. From any thread. */
    public List<HealthFinding> failures() {
        failures.values().removeIf(failure -> failure.at().plus(REPORTED).isBefore(Instant.now()));
        return failures.values().stream()
                .map(failed -> Problem.DATA_UNWRITABLE.of("shared data", failed.reason()))
                .toList();
    }

    /** The scopes that have lately opened without some or all of their saved entries. From any thread. */
    public List<HealthFinding> damage() {
        damaged.values().removeIf(at -> at.plus(DAMAGE_REPORTED).isBefore(Instant.now()));
        return damaged.keySet().stream()
                .map(scope -> Problem.DATA_DAMAGED.of(
                        "shared data", "of " + scope + " could not be loaded completely from " + file(scope)))
                .toList();
    }
}
