package dev.grapevine.ledger.rocks;

import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.lifecycle.Phase;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory of all ledgers. It has a directory for each channel, whose entries {@link LedgerFile} lists. {@code _CHANNEL}, which is no
 * legal name of a channel, is a directory whose creation or removal has not finished.
 */
public final class ChannelFolders {
    private static final Logger LOG = LoggerFactory.getLogger(ChannelFolders.class);
    private static final String UNFINISHED = "_";

    private final Path root;

    private ChannelFolders(Path root) {
        this.root = root;
    }

    public static ChannelFolders open(Path root) throws IOException {

        PrivateFiles.createFolder(root);
        try {
            PrivateFiles.restrictFolder(root);
        } catch (IOException e) {
            if (!isLimitedToOwnGroup(root)) {
                LOG.warn(
                        "Other users may be able to read the ledgers, because their permissions cannot be"
                                + " changed: directory={} reason={}",
                        root,
                        e.toString());
            }
        }
        ChannelFolders folders = new ChannelFolders(root);
        // An unreadable mark must fail the start, and not some later step.
        var unused = folders.marks().all();
        for (Path leftover : folders.children(name -> name.startsWith(UNFINISHED))) {
            delete(leftover);
        }
        for (Path channel : folders.children(ChannelId::isLegal)) {
            new Replacement(channel).finish();
        }
        return folders;
    }

    /** If another user's directory is closed to the public and this process can write it, the process is in its group, as with a pod's fsGroup. */
    private static boolean isLimitedToOwnGroup(Path root) throws IOException {
        return Files.isWritable(root)
                && PosixFilePermissions.toString(Files.getPosixFilePermissions(root))
                        .endsWith("---");
    }

    private List<Path> children(Predicate<String> which) throws IOException {
        List<Path> children = new ArrayList<>();
        for (Path child : FileLookup.entries(root)) {
            if (which.test(child.getFileName().toString()) && FileLookup.isDirectory(child)) {
                children.add(child);
            }
        }
        return children;
    }

    public List<ChannelId> list(boolean left) throws IOException {
        return children(ChannelId::isLegal).stream()
                .map(folder -> new ChannelId(folder.getFileName().toString()))
                .filter(this::exists)
                .filter(channel -> FileLookup.existsUnchecked(leftMark(channel)) == left)
                .filter(channel -> !new LedgerName(directory(channel)).isForeignTo(channel))
                .toList();
    }

    /** The phase that a channel's files give it. */
    public Phase phase(ChannelId channel) {
        if (marks().has(channel, ChannelMarks.Mark.PAUSED)) {
            return Phase.PAUSED;
        }
        if (!exists(channel)) {
            return Phase.ABSENT;
        }
        return FileLookup.existsUnchecked(leftMark(channel)) ? Phase.LEFT : Phase.UNOPENED;
    }

    public boolean exists(ChannelId channel) {
        return FileLookup.existsUnchecked(of(channel));
    }

    public Path directory(ChannelId channel) {
        return root.resolve(channel.name());
    }

    public Path of(ChannelId channel) {
        return LedgerFile.DATABASE.in(directory(channel));
    }

    /** Whether a directory says that it has a ledger of the channel, whatever its own name is. */
    public static boolean holds(Path directory, ChannelId channel) {
        return new LedgerName(directory).names(channel);
    }

    /** Where a chain's height is noted, for a chain in {@link #of}. */
    public static Path heightMark(Path chain) {
        return LedgerFile.HEIGHT.beside(chain);
    }

    /** The height before a rollback, for a chain in {@link #of}. */
    public static PreResetHeight preResetHeight(Path chain) {
        return new PreResetHeight(Objects.requireNonNull(chain.toAbsolutePath().getParent()));
    }

    private Path leftMark(ChannelId channel) {
        return LedgerFile.LEFT.in(directory(channel));
    }

    private Path unfinished(ChannelId channel) {
        return root.resolve(UNFINISHED + channel.name());
    }

    /** An empty folder for the database of a channel to be. */
    public Path begin(ChannelId channel) throws IOException {
        delete(unfinished(channel));
        Path chain = LedgerFile.DATABASE.in(unfinished(channel));
        PrivateFiles.createFolder(chain);
        return chain;
    }

    /** Throws away what was begun. */
    public void abandon(ChannelId channel) throws IOException {
        delete(unfinished(channel));
    }

    /** Gives it its name, durably. */
    public void finish(ChannelId channel) throws IOException {
        Path directory = directory(channel);
        if (FileLookup.isDirectory(directory)) {
            moveAside(channel);
        }
        new LedgerName(unfinished(channel)).write(channel.name());
        sync(unfinished(channel));
        Files.move(unfinished(channel), directory, StandardCopyOption.ATOMIC_MOVE);
        sync(root);
    }

    /** An operator has moved only the database away. The notes about it must not apply to the new one, and other files may be the operator's. */
    private void moveAside(ChannelId channel) throws IOException {
        if (exists(channel)) {
            throw new IOException(of(channel) + " already exists");
        }
        int number = 1;
        while (FileLookup.exists(root.resolve(channel + "~" + number))) {
            number++;
        }
        Path aside = Files.move(directory(channel), root.resolve(channel + "~" + number));
        LOG.warn("Moved the remains of an earlier ledger aside: channel={} directory={}", channel, aside);
    }

    /** Deletes a channel's directory. It loses its name first, so that {@link #open} finishes the deletion after a crash. */
    public void remove(ChannelId channel) throws IOException {
        if (exists(channel)) {
            Files.move(directory(channel), unfinished(channel), StandardCopyOption.ATOMIC_MOVE);
            sync(root);
            delete(unfinished(channel));
        }
    }

    public ChannelMarks marks() {
        return new ChannelMarks(root);
    }

    public void markLeft(ChannelId channel) throws IOException {
        if (exists(channel) && !FileLookup.exists(leftMark(channel))) {
            Files.createFile(leftMark(channel));
            sync(directory(channel));
        }
    }

    public void markJoined(ChannelId channel) throws IOException {
        if (Files.deleteIfExists(leftMark(channel))) {
            sync(directory(channel));
        }
    }

    /** A name in a folder survives a power cut only once the folder itself is synced. */
    public static void sync(Path folder) throws IOException {
        DurableDirectories.sync(folder);
    }

    public static void delete(Path folder) throws IOException {
        PrivateFiles.deleteTree(folder);
    }
}
