package dev.grapevine.ledger.access;

import dev.grapevine.ledger.state.Height;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Remembers in a file how far a program has dealt with a stream. Use one for each stream, and acknowledge on one thread at a
 * time, such as that on which a subscriber is called.
 *
 * <p>The file holds block and position of the next element as text, such as {@code 17:0}. A program that writes to a database may
 * rather keep {@link Committed#next} there, in the transaction with which it stores the rest: then both are right after any crash.
 */
public final class Checkpoint {
    private final Path file;
    private volatile Height next;

    private Checkpoint(Path file, Height next) {
        this.file = file.toAbsolutePath();
        this.next = next;
    }

    /**
     * Goes on with the file that an earlier run has left.
     *
     * @param first where a program begins that has none yet; {@link Height#ofBlock} of 0 for the whole chain
     * @throws UncheckedIOException if the file cannot be read
     * @throws IllegalArgumentException if it holds something else
     */
    public static Checkpoint open(Path file, Height first) {
        try {
            return new Checkpoint(file, Height.parse(Files.readString(file).strip()));
        } catch (NoSuchFileException e) {
            return new Checkpoint(file, first);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the checkpoint " + file, e);
        }
    }

    /** Where the stream is to go on. */
    public Height next() {
        return next;
    }

    /**
     * Notes that an element has been dealt with, and all before it. This waits for the disk: with many small elements acknowledge every
     * hundredth, say, and expect those behind the last one again after a crash.
     *
     * @throws UncheckedIOException if the file cannot be written
     */
    public void acknowledge(Committed element) {
        if (element.next().compareTo(next) <= 0) {
            return;
        }
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.writeString(
                    fresh,
                    element.next() + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.SYNC);
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            try (FileChannel folder = FileChannel.open(file.getParent(), StandardOpenOption.READ)) {
                folder.force(true);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the checkpoint " + file, e);
        }
        next = element.next();
    }
}
