package dev.grapevine.power;

import dev.grapevine.node.Await;
import dev.grapevine.power.Cut.CachedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Keeps what a power cut would leave throughout a running procedure. Unsynced files are written back only into the copies of the disk, so on the
 * disk itself they stay unsynced for as long as the peer leaves them so.
 */
final class Recorder implements SyncListener.Observer {
    private static final Duration SLOW_SYNC = Duration.ofSeconds(1);

    private final Disk disk;
    private final Path copies;
    private final Kernel kernel;
    private final Random random;
    private final UnsyncedFiles unsynced;
    private final List<Cut> cuts = new ArrayList<>();
    private int reported;
    private int syncs;
    private Path image;
    private long writesInImage = -1;

    /** What the kernel writes of its own accord. */
    enum Kernel {
        /** It writes nothing, which shows a missing sync. The power fails after each sync and each report. */
        LAZY,
        /** It writes the journal and then unsynced files in a random order, which shows a dependence on that order. The power fails before each sync. */
        EAGER
    }

    /** All files on the disk must be synced. */
    Recorder(Disk disk, int reported, Path copies, Kernel kernel, Random random) throws IOException {
        this.disk = disk;
        this.reported = reported;
        this.copies = copies;
        this.kernel = kernel;
        this.random = random;
        this.unsynced = new UnsyncedFiles(disk.root());
        this.image = copies;
    }

    @Override
    public void before(Path file) throws IOException {
        if (!file.startsWith(disk.root())) {
            return;
        }
        if (kernel == Kernel.EAGER) {
            letTheNextWalFill(file);
        }
        synchronized (this) {
            syncs++;

            if (kernel == Kernel.EAGER) {
                List<Path> others = unsynced.list();
                others.remove(file);
                String moment = "before sync " + syncs + " of " + name(file);
                List<CachedFile> cached = cutDuringWriteBack(moment, others);
                if (isWal(file)) {
                    // No draw may miss that a WAL is the last file to reach the disk.
                    add(moment, cached);
                }
            }
            unsynced.remove(file);
        }
    }

    /** Holds the sync of a WAL that RocksDB has left, as a slow disk would, so that its successor has writes that can overtake it. */
    private void letTheNextWalFill(Path file) throws IOException {
        if (isWal(file)) {
            Path newest = Tree.entries(file.getParent()).keySet().stream()
                    .filter(Recorder::isWal)
                    .reduce(file, (older, newer) -> newer);
            if (!newest.equals(file) && isUnsynced(file)) {
                boolean unused = Await.within(SLOW_SYNC, () -> newest.toFile().length() > 0);
            }
        }
    }

    private static boolean isWal(Path file) {
        return file.toString().endsWith(".log");
    }

    private synchronized boolean isUnsynced(Path file) throws IOException {
        return unsynced.list().contains(file);
    }

    @Override
    public synchronized void after(Path file) throws IOException {
        if (kernel == Kernel.LAZY && file.startsWith(disk.root())) {
            cut("after sync " + syncs + " of " + name(file));
        }
    }

    synchronized void report(String step) throws IOException {
        reported++;
        if (kernel == Kernel.LAZY) {
            cut("after the report of '" + step + "'");
        }
    }

    /** Cuts between two syncs or during one. */
    synchronized void cutNow() throws IOException {
        String moment = "at a random moment near sync " + syncs;
        if (kernel == Kernel.LAZY) {
            cut(moment);
        } else {
            var unused = cutDuringWriteBack(moment, unsynced.list());
        }
    }

    private void cut(String moment) throws IOException {
        updateImage();
        add(moment, List.of());
    }

    /** Cuts when a random number of the files have reached the disk, in a random order. Returns all of them. */
    private List<CachedFile> cutDuringWriteBack(String moment, List<Path> files) throws IOException {
        disk.commitJournal();
        updateImage();
        Collections.shuffle(files, random);
        List<CachedFile> cached = new ArrayList<>();
        for (Path file : files) {
            try {
                cached.add(new CachedFile(
                        file, Files.write(Files.createTempFile(copies, "cached", ""), Files.readAllBytes(file))));
            } catch (NoSuchFileException deleted) {
                // The kernel does not write it back either.
            }
        }
        add(moment, cached.subList(0, random.nextInt(cached.size() + 1)));
        return cached;
    }

    private void updateImage() throws IOException {
        if (writesInImage < 0 || disk.writes() != writesInImage) {
            image = Files.createTempFile(copies, "cut", ".image");
            writesInImage = disk.copyTo(image);
        }
    }

    private void add(String moment, List<CachedFile> writtenBack) {
        List<Path> names =
                writtenBack.stream().map(cached -> name(cached.file())).toList();
        cuts.add(new Cut(
                image,
                List.copyOf(writtenBack),
                reported,
                kernel == Kernel.LAZY ? moment : moment + ", with the journal and " + names + " written back"));
    }

    private Path name(Path file) {
        return Path.of("/").resolve(disk.root().relativize(file));
    }

    synchronized int syncs() {
        return syncs;
    }

    synchronized List<Cut> cuts() {
        return List.copyOf(cuts);
    }
}
