package dev.grapevine.cli.user;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Lets a user reach directories that lie below one which they may not enter, such as {@code /var/lib/private} of systemd's dynamic users. As
 * systemd does for the service, it covers the closed directory with an empty one in a new mount namespace, and mounts only the wanted
 * directories there. Their paths and permissions stay the same, and no other process sees a change.
 *
 * <p>The namespace holds the calling thread, and the threads that it starts afterwards.
 */
final class Passage {
    private static final int CLONE_NEWNS = 0x20000;
    private static final int O_PATH_AND_CLOEXEC = 010000000 | 02000000;
    private static final long RECURSIVE_BIND = 0x4000 | 0x1000;
    private static final long RECURSIVE_SLAVE = 0x4000 | 0x80000;

    private final SortedMap<Path, Entry> passed = new TreeMap<>();
    private final SortedSet<Path> closed = new TreeSet<>();
    private final SortedSet<Path> wanted = new TreeSet<>();

    Passage(Account account, List<Path> paths) {
        for (Path path : paths) {
            Route route = Route.to(path);
            if (route.end().isEmpty() && route.isFixedFor(account)) {
                continue;
            }
            List<Entry> fixed = route.fixedPartFor(account);
            wanted.add(fixed.get(fixed.size() - 1).path());
            fixed.forEach(entry -> passed.put(entry.path(), entry));
            fixed.subList(0, fixed.size() - 1).stream()
                    .filter(entry -> entry.isDirectory() && !entry.isSearchableBy(account))
                    .forEach(entry -> closed.add(entry.path()));
        }
    }

    /** Returns false if a directory stays closed, because the process may not mount. */
    boolean open() throws IOException {
        if (closed.isEmpty()) {
            return true;
        }
        if (CLibrary.function("unshare").invokeInt(new Object[] {CLONE_NEWNS}) != 0) {
            return false;
        }
        CLibrary.call("mount", "none", "/", "", RECURSIVE_SLAVE, "");
        SortedMap<Path, Integer> descriptors = new TreeMap<>();
        for (Path directory : wanted) {
            if (isBelow(directory, closed) && !closed.contains(directory)) {
                descriptors.put(directory, CLibrary.call("open", directory.toString(), O_PATH_AND_CLOEXEC));
            }
        }
        cover();
        for (Map.Entry<Path, Integer> directory : descriptors.entrySet()) {
            String source = "/proc/self/fd/" + directory.getValue();
            CLibrary.call("mount", source, directory.getKey().toString(), "", RECURSIVE_BIND, "");
            CLibrary.call("close", directory.getValue());
        }
        // Relative paths must lead through the new mounts. No path needs a working directory that is missing there.
        CLibrary.function("chdir")
                .invokeInt(new Object[] {Path.of("").toAbsolutePath().toString()});
        return true;
    }

    /** Hides the closed directories, and creates the directories and links of the routes in their place. Parents come first in the map. */
    private void cover() throws IOException {
        for (Entry entry : passed.values()) {
            Path path = entry.path();
            if (!isBelow(path, closed)) {
                if (closed.contains(path)) {
                    CLibrary.call("mount", "tmpfs", path.toString(), "tmpfs", 0L, "mode=755");
                }
            } else if (entry.isLink()) {
                Files.createSymbolicLink(path, entry.target().orElseThrow());
            } else {
                Files.setPosixFilePermissions(
                        Files.createDirectory(path), PosixFilePermissions.fromString("rwxr-xr-x"));
            }
        }
    }

    private static boolean isBelow(Path path, SortedSet<Path> directories) {
        return directories.stream().anyMatch(directory -> path.startsWith(directory) && !path.equals(directory));
    }
}
