package dev.grapevine.ledger.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A store in a directory, which a test can take away, make hang, or make write wrong bytes. */
public final class FaultyStore implements ObjectStore {
    /** Counts the segments that were written. */
    public final AtomicInteger writes = new AtomicInteger();

    public final AtomicInteger requests = new AtomicInteger();
    public volatile boolean isAway;
    public volatile boolean truncatesWrites;

    /** Whether all objects are in a storage class that can be listed, but not read. */
    public volatile boolean isCold;

    public volatile Runnable beforeSegment = () -> {};

    private final Path root;
    private final DirectoryStore files;
    private volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

    public FaultyStore(Path root) {
        this.root = root;
        this.files = new DirectoryStore(root);
    }

    /** Makes all calls wait until the returned task has run. */
    public Runnable hang() {
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        gate = closed;
        return () -> closed.complete(true);
    }

    /** Returns the files of all segments, ordered by their first blocks. */
    public List<Path> segments() throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(file -> file.toString().endsWith(".segment"))
                    .sorted(Comparator.comparingLong(file ->
                            Long.parseLong(String.valueOf(file.getFileName()).replaceAll("-.*", ""))))
                    .toList();
        }
    }

    private void enter() throws IOException {
        requests.incrementAndGet();
        gate.join();
        if (isAway) {
            throw new IOException("the store is away");
        }
    }

    @Override
    public List<Listed> listing(String directory) throws IOException {
        enter();
        return files.listing(directory).stream()
                .map(file -> new Listed(file.name(), file.size(), isCold))
                .toList();
    }

    @Override
    public OptionalLong size(String name) throws IOException {
        enter();
        return files.size(name);
    }

    @Override
    public void put(String name, Content content) throws IOException {
        enter();
        boolean isSegment = name.endsWith(".segment");
        if (isSegment) {
            writes.incrementAndGet();
            beforeSegment.run();
        }
        files.put(name, content);
        if (truncatesWrites && isSegment) {
            Path file = root.resolve(name);
            Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) content.size() / 2));
        }
    }

    @Override
    public InputStream read(String name, long offset, long length) throws IOException {
        enter();
        if (isCold) {
            throw new IOException("the object needs a restore");
        }
        return files.read(name, offset, length);
    }

    @Override
    public String describe(String name) {
        return files.describe(name);
    }
}
