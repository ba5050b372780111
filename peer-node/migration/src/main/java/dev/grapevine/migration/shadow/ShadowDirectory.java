package dev.grapevine.migration.shadow;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.migration.replay.Differences;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.node.storage.FolderLock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.shadow.ShadowState;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The directory of a shadow. {@code ledgers} has the format of a peer's, {@code shadow} has the {@link ShadowState}, and {@code adopted} appears
 * when a peer takes the ledgers.
 */
public record ShadowDirectory(Path path) {
    /** What a shadow that was killed during its first start may have left, and what an empty volume has. */
    private static final Set<String> HARMLESS = Set.of("lost+found", "lock", "format", "format.new", "shadow.new");

    Path ledgers() {
        return LedgerFile.rootIn(path);
    }

    LedgerDirectory openLedgers() throws IOException {
        return LedgerDirectory.open(ledgers(), path.resolve("snapshots"), Meters.NONE);
    }

    Differences differences(ChannelId channel) {
        return new Differences(path.resolve("differences").resolve(channel.name()));
    }

    Path questions() {
        return path.resolve("questions");
    }

    Path adoptionMark() {
        return path.resolve("adopted");
    }

    /** This file appears when an adoption is complete. The mark's path cannot tell peers apart, because it is the same in all containers. */
    Path completionMark() {
        return path.resolve("adoption-complete");
    }

    boolean isAdopted() {
        return FileLookup.existsUnchecked(adoptionMark()) || FileLookup.existsUnchecked(completionMark());
    }

    void requireNotAdopted() throws IOException {
        if (isAdopted()) {
            throw new IOException(
                    "a peer has adopted the ledgers in " + path + ", so no shadow may use that directory again");
        }
    }

    /** Creates the directory, and refuses one that has any other use, such as the Go peer's own. */
    void create() throws IOException {
        PrivateFiles.createFolder(path);
        if (state().isEmpty() && !HARMLESS.containsAll(FileLookup.names(path))) {
            throw new IOException(path + " is not empty, and is not the directory of a shadow; name a new directory");
        }
    }

    FolderLock lock(Duration timeout) throws IOException {
        return FolderLock.take(path, FolderFormat.CURRENT, timeout, () -> false);
    }

    /** Makes a running shadow stop. The request is repeated, because a shadow that starts meanwhile withdraws it. */
    FolderLock lockForAdoption(Duration timeout) throws IOException {
        try {
            return FolderLock.take(path, FolderFormat.CURRENT, timeout, () -> {
                requestAdoption();
                return false;
            });
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        } finally {
            withdrawRequest();
        }
    }

    private Path adoptionRequest() {
        return path.resolve("adoption-requested");
    }

    private void requestAdoption() {
        try {
            Files.write(adoptionRequest(), new byte[0]);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes the request for an adoption, which a killed peer may have left. */
    void withdrawRequest() throws IOException {
        Files.deleteIfExists(adoptionRequest());
    }

    /** Whether a running shadow must stop for a peer. */
    boolean isWantedByPeer() {
        return FileLookup.existsUnchecked(adoptionRequest()) || isAdopted();
    }

    Optional<ShadowState> state() throws IOException {
        Path file = path.resolve("shadow");
        try {
            return FileLookup.isRegularFile(file)
                    ? Optional.of(ShadowState.parseFrom(Files.readAllBytes(file)))
                    : Optional.empty();
        } catch (InvalidProtocolBufferException e) {
            throw new IOException(file + " is damaged, or is not a shadow's file", e);
        }
    }

    ShadowState requireState() throws IOException {
        return state().orElseThrow(() -> new IOException(path + " is not the directory of a shadow"));
    }

    /** Opening a ledger creates files, and neither the shadow nor an adopting peer could write those of another user. */
    void requireOwner(UserPrincipal caller) throws IOException {
        UserPrincipal owner = Files.getOwner(path.resolve("shadow"));
        if (!owner.equals(caller)) {
            throw new IOException("the shadow in " + path + " is not running, and its ledgers belong to another user;"
                    + " start the shadow, or run this command as the user " + owner.getName());
        }
    }

    void save(ShadowState state) throws IOException {
        new DurableFile(path.resolve("shadow")).replace(state.toByteArray());
    }

    /** Adds up the files of the ledgers, which compactions delete meanwhile. */
    public long ledgerBytes() {
        return bytes(ledgers().toFile());
    }

    private static long bytes(File file) {
        File[] children = file.listFiles();
        return children == null
                ? file.length()
                : Stream.of(children).mapToLong(ShadowDirectory::bytes).sum();
    }
}
