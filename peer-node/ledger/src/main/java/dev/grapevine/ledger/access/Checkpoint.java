package dev.grapevine.ledger.access;

import dev.grapevine.base.files.DurableFile;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.api.PublicApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Stores in a file how far an application has processed a stream. Use one checkpoint for each stream, and acknowledge
 * on one thread at a time, for example in the subscriber.
 *
 * <p>The file holds the next element's position as text, such as {@code 17:0}. An application that writes to a database
 * can instead store {@link Committed#next} in the same database transaction, so that both agree after a crash.
 */
@PublicApi
public final class Checkpoint {
    private final Path file;
    private volatile Height next;

    private Checkpoint(Path file, Height next) {
        this.file = file.toAbsolutePath();
        this.next = next;
    }

    /**
     * Opens the checkpoint of an earlier run, or begins a new one.
     *
     * @param first the start if the file does not exist; {@code Height.ofBlock(0)} selects the whole chain
     * @throws UncheckedIOException if the file cannot be read
     * @throws IllegalArgumentException if the file does not hold a position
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

    /** Returns the position at which the stream resumes. */
    public Height next() {
        return next;
    }

    /**
     * Records that an element and all earlier ones have been processed. This syncs the file, so an application with
     * many small elements may acknowledge only every hundredth. Later elements are then repeated after a crash.
     *
     * @throws UncheckedIOException if the file cannot be written
     */
    public void acknowledge(Committed element) {
        if (element.next().compareTo(next) <= 0) {
            return;
        }
        try {
            new DurableFile(file).replace((element.next() + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the checkpoint " + file, e);
        }
        next = element.next();
    }
}
