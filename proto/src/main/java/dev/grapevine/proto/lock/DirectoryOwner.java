package dev.grapevine.proto.lock;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.grapevine.proto.Printable;
import dev.grapevine.proto.PrivateFiles;
import dev.grapevine.proto.files.FileLookup;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The unprivileged user of a directory with a node's data or backups. The methods treat a directory as having no such user if only root has
 * used it, or if the system is not Linux.
 */
public final class DirectoryOwner {
    private static final Path PROCESS = Path.of("/proc/self");

    /** These entries show who has used a directory, which may itself belong to root, as a pod's volume does. */
    private static final List<String> TRACES = List.of("incarnation", "lock", "files", "ledgersData", ".");

    private final Path directory;

    /** The traces that do not belong to root. The first one names the owner. */
    private final List<PosixFileAttributes> traces = new ArrayList<>();

    public DirectoryOwner(Path directory) throws IOException {
        this.directory = directory;
        if (FileLookup.exists(PROCESS)) {
            for (String name : TRACES) {
                Path trace = directory.resolve(name);
                if (FileLookup.exists(trace, NOFOLLOW_LINKS) && !isOfRoot(trace, NOFOLLOW_LINKS)) {
                    traces.add(Files.readAttributes(trace, PosixFileAttributes.class, NOFOLLOW_LINKS));
                }
            }
        }
    }

    private static boolean isOfRoot(Path path, LinkOption... options) throws IOException {
        return Files.getAttribute(path, "unix:uid", options).equals(0);
    }

    /** Refuses a command of another unprivileged user, who could not give its files to the owner. */
    public void requireOwnerOrRoot() throws IOException {
        if (!traces.isEmpty() && !isOfRoot(PROCESS) && !owns(PROCESS) && !ownsNewFiles()) {
            throw new IOException(
                    directory + " belongs to the user " + traces.get(0).owner().getName()
                            + "; run the command as that user or as root. Nothing was changed");
        }
    }

    private boolean owns(Path path) throws IOException {
        return traces.stream().map(PosixFileAttributes::owner).anyMatch(Files.getOwner(path)::equals);
    }

    /** A network file system may map all users to one. */
    private boolean ownsNewFiles() throws IOException {
        if (!Files.isWritable(directory)) {
            return false;
        }
        Path probe = Files.createTempFile(directory, "owner", "");
        try {
            return owns(probe);
        } finally {
            Files.delete(probe);
        }
    }

    /** Creates a directory for the owner, and its missing parents. It may lie outside the owner's directory. */
    public void createDirectory(Path path) throws IOException {
        if (!FileLookup.exists(path)) {
            createDirectory(Objects.requireNonNull(path.toAbsolutePath().getParent()));
            PrivateFiles.createFolder(path);
            if (needsTransfer()) {
                transfer().give(path);
            }
        }
    }

    /** Gives the owner the node's files that belong to root, if this process runs as root. */
    void receiveFiles(Path lock) throws IOException {
        if (needsTransfer()) {
            try {
                transfer().giveAll(directory, lock);
            } catch (IOException | DirectoryIteratorException e) {
                throw new IOException(
                        "the files in " + directory + " cannot be given to the user "
                                + traces.get(0).owner().getName() + ": " + Printable.reason(e)
                                + "; do that with chown -R",
                        e);
            }
        }
    }

    private boolean needsTransfer() throws IOException {
        return !traces.isEmpty() && isOfRoot(PROCESS);
    }

    private OwnerTransfer transfer() throws IOException {
        return new OwnerTransfer(Files.getOwner(PROCESS), traces.get(0));
    }
}
