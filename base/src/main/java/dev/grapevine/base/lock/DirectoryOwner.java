package dev.grapevine.base.lock;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import dev.grapevine.base.files.FileLookup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The unprivileged user of a directory with a node's data or backups. The methods treat a directory as having no such user if only root has
 * used it, or if the system is not Linux. No library changes the user of its process or the owner of a file.
 */
public final class DirectoryOwner {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryOwner.class);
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

    /** Refuses a command of another unprivileged user, whose files the owner could not read. */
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

    /** Logs a warning if this process is root's, because the owner will not be able to read the files that it writes. */
    public void warnIfRoot() throws IOException {
        if (!traces.isEmpty() && isOfRoot(PROCESS)) {
            String user = traces.get(0).owner().getName();
            LOG.warn(
                    "Running as root in the directory of another user, who cannot read the new files and can redirect them with"
                            + " links. Before {} runs this node again, stop it and run 'chown -R {}:{} {}/', also for its backups",
                    user,
                    user,
                    traces.get(0).group().getName(),
                    directory);
        }
    }
}
