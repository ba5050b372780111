package dev.grapevine.ledger.backup;

import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.Printable;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.backup.ContentStore.Content;
import dev.grapevine.ledger.backup.Manifest.Part;
import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Progress;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes one backup. Closing it without a {@link #commit} removes what it has copied. */
final class BackupWriter implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(BackupWriter.class);

    /** Files that grow are stored in pieces, so that the next backup copies only their new end. */
    private static final int PIECE_BYTES = 1 << 20;

    /** A backup onto the peer's own disk leaves this much space for the ledgers. */
    private static final long RESERVE_BYTES = 256L << 20;

    static final String SCRATCH = "check.grapevine-tmp";

    private final BackupDirectory backups;
    private final ContentStore content;
    private final Closeable lock;
    private final Progress progress;
    private final List<Manifest> earlier = new ArrayList<>();
    private final Map<Version, String> known = new HashMap<>();
    private final Instant began = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final NavigableMap<ChannelId, Long> heights = new TreeMap<>();
    private final List<String> directories = new ArrayList<>();
    private final List<Part> parts = new ArrayList<>();
    private final Set<String> copiedPaths = new HashSet<>();
    private long copiedBytes;
    private boolean committed;
    private @Nullable ActiveCondition doubt;

    /**
     * A file to back up.
     *
     * @param path the file's place in the peer's directory
     * @param length the number of bytes that belong to the backup; the file may have grown beyond it
     */
    record Source(String path, Path file, long length) {
        static Source whole(String path, Path file) throws IOException {
            return new Source(path, file, Files.size(file));
        }

        /** Whether it is a table, a blob file or a chaincode package. These never change once they are written. */
        boolean isImmutable() {
            return ChannelBackup.isTable(path) || path.endsWith(".tar.gz");
        }
    }

    /** Identifies an immutable file without reading it. The time tells files apart whose name a new database has used again. */
    private record Version(String path, long size, Instant modified) {
        static Version of(Source source) throws IOException {
            return new Version(
                    source.path(),
                    source.length(),
                    Files.getLastModifiedTime(source.file()).toInstant());
        }
    }

    private BackupWriter(BackupDirectory backups, Closeable lock, Progress progress) {
        this.backups = backups;
        this.content = backups.content();
        this.lock = lock;
        this.progress = progress;
    }

    /** Locks the backup directory, and frees the space that a killed backup has taken. */
    static BackupWriter begin(BackupDirectory backups, Progress progress) throws IOException {
        BackupWriter writer = new BackupWriter(backups, backups.lock(), progress);
        try {
            writer.readEarlier();
            writer.tidy();
            return writer;
        } catch (IOException | RuntimeException e) {
            writer.lock.close();
            throw e;
        }
    }

    private void readEarlier() throws IOException {
        for (long number : backups.numbers()) {
            try {
                Manifest backup = backups.read(number);
                earlier.add(backup);
                backup.parts()
                        .forEach(part ->
                                known.putIfAbsent(new Version(part.path(), part.size(), part.modified()), part.hash()));
            } catch (ContentStore.DamagedException e) {
                LOG.warn("Ignoring a damaged backup: {}", Printable.reason(e));
            }
        }
    }

    /** Whether the directory holds a backup of some other data directory. */
    boolean hasOtherSource(String source) {
        return earlier.stream().anyMatch(backup -> !backup.source().equals(source));
    }

    void addChannel(ChannelId channel, long height) {
        heights.put(channel, height);
    }

    void addDirectory(String path) {
        directories.add(path);
    }

    /** Adds a small file. */
    void add(String path, byte[] bytes) throws IOException {
        addPiece(path, bytes, began);
    }

    /**
     * Adds files that stay in place meanwhile. It reads the copies that earlier backups have of them, and replaces the damaged ones. It fails
     * before it copies anything if the files will not fit.
     */
    void add(String step, List<Source> sources) throws IOException {
        List<Source> changed = new ArrayList<>();
        ByteProgress checked = new ByteProgress(
                progress,
                step + ", checking earlier copies",
                sources.stream().mapToLong(Source::length).sum());
        for (Source source : sources) {
            Version version = Version.of(source);
            String hash = source.isImmutable() ? known.get(version) : null;
            if (hash != null && content.has(hash, source.length(), checked)) {
                parts.add(new Part(source.path(), hash, source.length(), version.modified()));
            } else {
                changed.add(source);
            }
        }
        long total = changed.stream().mapToLong(Source::length).sum();
        if (!changed.isEmpty()) {
            requireSpace(total, changed.get(0).file());
        }
        ByteProgress copied = new ByteProgress(progress, step, total);
        for (Source source : changed) {
            copy(source, copied);
        }
    }

    /** Fails unless the backup directory has room, and some to spare if it is on the disk of {@code original}. */
    void requireSpace(long bytes, Path original) throws IOException {
        FileStore disk = Files.getFileStore(content.directory());
        long needed = bytes + (disk.equals(Files.getFileStore(original)) ? RESERVE_BYTES : 0);
        long free = disk.getUsableSpace();
        // Some network file systems report no sizes at all.
        if (disk.getTotalSpace() > 0 && free < needed) {
            throw new IOException("No space left on device: the backup needs " + ByteProgress.mebibytes(needed)
                    + " MiB in " + backups.root() + ", and " + (free >> 20) + " MiB are free");
        }
    }

    private void copy(Source source, LongConsumer copied) throws IOException {
        Instant modified = Version.of(source).modified();
        long length = 0;
        copiedPaths.add(source.path());
        try (InputStream file = Files.newInputStream(source.file())) {
            if (source.isImmutable()) {
                Content stored = content.add(file, copied);
                parts.add(new Part(source.path(), stored.hash(), stored.size(), modified));
                copiedBytes += stored.size();
                length = stored.size();
            } else {
                byte[] piece;
                do {
                    piece = file.readNBytes((int) Math.min(PIECE_BYTES, source.length() - length));
                    addPiece(source.path(), piece, modified);
                    copied.accept(piece.length);
                    length += piece.length;
                } while (piece.length > 0 && length < source.length());
            }
        }
        if (length != source.length()) {
            throw new IOException(source.path() + " has changed during the backup; try again");
        }
    }

    private void addPiece(String path, byte[] bytes, Instant modified) throws IOException {
        String hash = Hex.of(Sha256.of(UnsafeByteOperations.unsafeWrap(bytes)));
        if (!content.has(hash, bytes.length, size -> {})) {
            copiedBytes +=
                    content.add(new ByteArrayInputStream(bytes), size -> {}).size();
        }
        parts.add(new Part(path, hash, bytes.length, modified));
    }

    /** Opens the copy of a channel that has been added. Returns its damage, which the original has too; empty if it is intact. */
    Optional<String> check(ChannelId channel) throws IOException {
        Manifest sofar = new Manifest(0, "", began, Optional.empty(), heights, directories, parts);
        Path scratch = scratch();
        try {
            return new Verification(backups, sofar).damageOfNew(channel, copiedPaths::contains, scratch, progress);
        } finally {
            PrivateFiles.deleteTree(scratch);
        }
    }

    /** The peer's own disk may be full, so the check prefers the disk of the backups. It needs symbolic links, which some network drives lack. */
    Path scratch() throws IOException {
        Path scratch = backups.root().resolve(SCRATCH);
        PrivateFiles.deleteTree(scratch);
        PrivateFiles.createFolder(scratch);
        try {
            Files.createSymbolicLink(scratch.resolve("link"), Path.of("target"));
            return scratch;
        } catch (FileSystemException | UnsupportedOperationException e) {
            PrivateFiles.deleteTree(scratch);
            return PrivateFiles.createTemporary("grapevine-backup");
        }
    }

    /**
     * Completes the backup, and then deletes the oldest backups of the same kind.
     *
     * @param only the channel that was requested, if only one was
     * @param keep the number of backups of that kind that remain, this one included
     */
    CompletedBackup commit(String source, Optional<ChannelId> only, int keep) throws IOException {
        progress.report("writing the manifest");
        long number = backups.numbers().stream().findFirst().orElse(0L) + 1;
        Manifest backup = new Manifest(number, source, began, only, heights, directories, parts);
        backups.add(backup);
        committed = true;
        try {
            Optional<String> warning = doubt == null
                    ? removeOutdated(backup, keep)
                    : Optional.of("no older backup was deleted, because " + doubt);
            backups.collectGarbage();
            return new CompletedBackup(backup, copiedBytes, warning);
        } catch (IOException e) {
            return new CompletedBackup(
                    backup,
                    copiedBytes,
                    Optional.of("the files of old backups were not deleted: " + Printable.reason(e)));
        }
    }

    /** Keeps this backup from displacing older ones, which may be better. */
    void keepOlder(ActiveCondition cause) {
        doubt = cause;
    }

    /** The last backup of a channel stays, because the peer may have lost that channel. Returns a warning in that case. */
    private Optional<String> removeOutdated(Manifest newest, int keep) throws IOException {
        Set<ChannelId> covered = new HashSet<>(newest.heights().keySet());
        List<Long> spared = new ArrayList<>();
        int kept = 1;
        for (Manifest old : earlier) {
            if (old.only().equals(newest.only())) {
                boolean isLastOfAChannel = covered.addAll(old.heights().keySet());
                if (kept < keep) {
                    kept++;
                } else if (isLastOfAChannel) {
                    spared.add(old.number());
                } else {
                    backups.remove(old.number());
                }
            }
        }
        return spared.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the backups " + spared + " are kept, because they have channels that the newer ones lack;"
                                + " remove them with 'ledger backup delete' if these channels are no longer needed");
    }

    private void tidy() {
        try {
            PrivateFiles.deleteTree(backups.root().resolve(SCRATCH));
            backups.collectGarbage();
        } catch (IOException e) {
            LOG.warn("Cannot delete the files of unfinished backups: {}", Printable.reason(e));
        }
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            if (!committed) {
                tidy();
            }
        }
    }
}
