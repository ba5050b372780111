package dev.grapevine.power;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A mounted file system on a loop device. Its image has what the device has received and nothing from the page cache, so a copy is a power cut. */
final class Disk implements Closeable {
    /** Syncing this file forces the journal to the disk. */
    static final String TICK = "tick";

    private final Path image;
    private final Path root;
    private final Path counters;

    private Disk(Path image, Path root) throws IOException {
        this.image = image;
        this.root = root;
        long device = (Long) Files.getAttribute(root, "unix:dev");
        long major = device >> 8 & 0xfff;
        long minor = (device & 0xff) | (device >> 12 & 0xfff00);
        this.counters = Path.of("/sys/dev/block", major + ":" + minor, "stat");
    }

    /** Mounts a copy of an image, which replays its journal. */
    static Disk mountCopy(FileSystem kind, Path original, Path root) throws IOException {
        Path image = root.resolveSibling("mounted.image");
        copy(original, image);
        Programs.run("mount", "--no-mtab", "-o", kind.mountOptions, image, Files.createDirectories(root));
        return new Disk(image, root);
    }

    private static void copy(Path image, Path target) throws IOException {
        Programs.run("cp", "--sparse=always", "--remove-destination", image, target);
    }

    Path root() {
        return root;
    }

    /** Returns the number of writes that the device has completed, or -1 while a request is in flight. */
    long writes() throws IOException {
        List<String> fields = List.of(Files.readString(counters).strip().split(" +", -1));
        return fields.get(8).equals("0") ? Long.parseLong(fields.get(4)) : -1;
    }

    /** Copies the image as it is at one moment, and returns the {@link #writes} until then. A copy that a write has overlapped is repeated. */
    long copyTo(Path target) throws IOException {
        while (true) {
            long before = writes();
            copy(image, target);
            if (before >= 0 && before == writes()) {
                return before;
            }
        }
    }

    /** Writes the journal, as the kernel does every few seconds. All names are durable then, but unsynced files may be empty. */
    void commitJournal() throws IOException {
        Files.deleteIfExists(root.resolve(TICK));
        Path tick = Files.createFile(root.resolve(TICK));
        Programs.run("sync", tick);
    }

    /** Gives a file the content that the kernel would have written back. A file whose name is not durable stays lost. */
    void writeBack(Cut.CachedFile cached) throws IOException {
        if (Files.isRegularFile(cached.file())) {
            Files.write(cached.file(), Files.readAllBytes(cached.content()));
        }
    }

    void syncAll() throws IOException {
        Programs.run("sync", "--file-system", root);
    }

    /** Copies the image with everything that has been written. */
    void saveTo(Path target) throws IOException {
        syncAll();
        long unused = copyTo(target);
    }

    @Override
    public void close() throws IOException {
        Programs.run("umount", "--no-mtab", root);
        Files.delete(image);
    }
}
