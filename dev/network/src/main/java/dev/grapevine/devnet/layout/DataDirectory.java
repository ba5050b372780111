package dev.grapevine.devnet.layout;

import com.google.common.base.Preconditions;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.chaincode.launch.Directories;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.node.storage.FolderLock;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** The locked directory with a network's ledgers, builds and saved states. Clients need none of these files. The CAs hold its monitor while they use the state. */
public final class DataDirectory implements Closeable {
    private static final FolderFormat FORMAT = new FolderFormat(1);

    /** An interrupted first start can leave these files. */
    private static final Set<String> UNCLAIMED = Set.of("lock", "format.new");

    /** A directory with this suffix is complete, and is about to replace the one without it. No saved state has such a name. */
    private static final String NEXT = "~next";

    private final Path path;
    private final FolderLock lock;

    private DataDirectory(Path path, FolderLock lock) {
        this.path = path;
        this.lock = lock;
    }

    /** Locks the directory below a network's root, and creates both if necessary. */
    public static DataDirectory open(Path root) throws IOException {
        GitIgnore.createCovered(root);
        Path path = root.resolve("grapevine-data");
        PrivateFiles.createFolder(path);
        requireOwn(path);
        FolderLock lock = FolderLock.tryTake(path, FORMAT)
                .orElseThrow(() -> new IOException(
                        "another network is running in " + root + "; stop it, or use another directory"));
        try {
            lock.claim();
            GitIgnore.cover(path);
            DataDirectory opened = new DataDirectory(path, lock);
            opened.finishReplacements();
            Directories.delete(opened.scratch());
            return opened;
        } catch (IOException e) {
            lock.close();
            throw e;
        }
    }

    /** The network deletes files in this directory. Every version has written the file {@code format} before any of them. */
    private static void requireOwn(Path path) throws IOException {
        if (!Files.exists(path.resolve("format")) && !UNCLAIMED.containsAll(FileLookup.names(path))) {
            throw new IOException(path
                    + " holds files that no development network has written; move them away, or use another directory");
        }
    }

    /** Returns the directory with the data of the orderer and of all peers. */
    public Path state() {
        return path.resolve("state");
    }

    public Path build(String contract) {
        return path.resolve("builds").resolve(contract);
    }

    private Path scratch() {
        return path.resolve("scratch");
    }

    /** Returns an unused path, whose files are removed when the network stops. */
    Path newScratchPath() throws IOException {
        return Files.createDirectories(scratch()).resolve(UUID.randomUUID().toString());
    }

    public void deleteState() throws IOException {
        delete(state());
    }

    /** Deletes a directory if it exists. It is renamed first, so that a crash leaves all of its ledgers or none. */
    public void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            Path doomed = Files.move(directory, newScratchPath());
            DurableDirectories.sync(directory.resolveSibling(""));
            Directories.delete(doomed);
        }
    }

    /** Copies the state of the stopped nodes, and returns the copy. */
    public synchronized Path saveState() throws IOException {
        return copy(state());
    }

    /** Returns the directory of the states that have been saved under a name. They outlive the network and a reset. */
    public Path namedStates() {
        return path.resolve("saved");
    }

    /** Returns a copy of a saved state for {@link #replaceState}, so that the saved state can be restored again. */
    public Path copyOf(Path saved) throws IOException {
        Preconditions.checkArgument(saved.startsWith(path), "the state was saved by another network");
        return copy(saved);
    }

    /** Replaces the state of the stopped nodes, and returns the former state. */
    public synchronized Path replaceState(Path next) throws IOException {
        return replace(state(), next);
    }

    /** Puts a copy in the place of a directory, so that a crash leaves one of the two. Returns the scratch path of the former directory, if any. */
    public Path replace(Path directory, Path copy) throws IOException {
        DurableDirectories.move(copy, nextOf(directory));
        return finishReplacement(directory);
    }

    private static Path nextOf(Path directory) {
        return directory.resolveSibling(directory.getFileName() + NEXT);
    }

    private Path finishReplacement(Path directory) throws IOException {
        Path former = newScratchPath();
        if (Files.exists(directory)) {
            Files.move(directory, former);
        }
        Files.move(nextOf(directory), directory);
        DurableDirectories.sync(directory.resolveSibling(""));
        return former;
    }

    private void finishReplacements() throws IOException {
        for (Path parent : List.of(path, namedStates())) {
            for (Path entry : FileLookup.entries(parent)) {
                String name = String.valueOf(entry.getFileName());
                if (name.endsWith(NEXT)) {
                    finishReplacement(parent.resolve(name.substring(0, name.length() - NEXT.length())));
                }
            }
        }
    }

    private Path copy(Path tree) throws IOException {
        Path copy = newScratchPath();
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.toList()) {
                Files.copy(file, copy.resolve(tree.relativize(file)));
            }
        } catch (IOException | RuntimeException e) {
            // If the copy has filled the disk, the nodes need that space.
            Directories.discard(copy);
            throw e;
        }
        return copy;
    }

    @Override
    public void close() {
        Directories.discard(scratch());
        lock.close();
    }
}
