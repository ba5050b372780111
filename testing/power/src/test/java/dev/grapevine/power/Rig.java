package dev.grapevine.power;

import dev.grapevine.node.NodeResources;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Provides disks of one file system, whose images lie in memory. Only one is mounted at a time, always at the same path. */
final class Rig implements Closeable {
    private final FileSystem kind;
    private final Path directory;
    private final NodeResources resources = NodeResources.create(1, 2);

    Rig(FileSystem kind, Path directory) throws IOException {
        this.kind = kind;
        this.directory = directory.toRealPath();
        Programs.run("mount", "--no-mtab", "-t", "tmpfs", "tmpfs", Files.createDirectory(images()));
        kind.format(emptyImage());
    }

    Path images() {
        return directory.resolve("images");
    }

    private Path emptyImage() {
        return images().resolve("empty.image");
    }

    Path mountPoint() {
        return images().resolve("disk");
    }

    Disk mountEmpty() throws IOException {
        return Disk.mountCopy(kind, emptyImage(), mountPoint());
    }

    /** Mounts what a cut has left. Changes do not affect the cut. */
    Disk mount(Cut cut) throws IOException {
        Disk disk = Disk.mountCopy(kind, cut.image(), mountPoint());
        for (Cut.CachedFile cached : cut.writtenBack()) {
            disk.writeBack(cached);
        }
        return disk;
    }

    /** Returns a host with the disk that is mounted. */
    Host boot(Host.Setup setup) {
        return new Host(mountPoint(), setup, resources);
    }

    /** Returns an unused path for an image that can be examined after the test. */
    Path newLastingImage() throws IOException {
        return Files.createTempFile(directory, "cut", ".image");
    }

    @Override
    public void close() throws IOException {
        resources.close();
        Programs.run("umount", "--no-mtab", "--lazy", images());
    }
}
