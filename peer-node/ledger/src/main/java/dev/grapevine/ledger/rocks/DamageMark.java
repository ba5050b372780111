package dev.grapevine.ledger.rocks;

import dev.grapevine.proto.DurableFile;
import dev.grapevine.proto.Printable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers that a database is damaged, in the file {@code damaged} beside it. A restart therefore does not make the peer look healthy. Safe
 * from any thread.
 */
public final class DamageMark {
    private static final Logger LOG = LoggerFactory.getLogger(DamageMark.class);

    private final DurableFile file;
    private final Lock lock = new ReentrantLock();
    private volatile @Nullable String finding;
    private long findings;
    private Runnable listener = () -> {};

    public DamageMark(Path database) throws IOException {
        this.file = new DurableFile(database.resolveSibling("damaged"));
        this.finding = file.read()
                .map(bytes -> Printable.of(new String(bytes, StandardCharsets.UTF_8)))
                .orElse(null);
    }

    /** The first damage that was found; empty if none is known. Does not block. */
    public Optional<String> finding() {
        return Optional.ofNullable(finding);
    }

    /** Records damage, and returns whether it is the first. If the disk does not take the file, the mark lasts until the database is closed. */
    boolean set(String what) {
        lock.lock();
        try {
            findings++;
            if (finding != null) {
                return false;
            }
            finding = what;
            listener.run();
            try {
                file.replace(what.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                LOG.warn("Cannot record that a ledger is damaged: file={} reason={}", file, Printable.reason(e));
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Sets the one listener that is run now, and whenever the mark is set or removed. */
    public void watch(Runnable changed) {
        lock.lock();
        try {
            listener = changed;
            changed.run();
        } finally {
            lock.unlock();
        }
    }

    /** Counts the findings since this object was made. */
    public long count() {
        lock.lock();
        try {
            return findings;
        } finally {
            lock.unlock();
        }
    }

    /** Removes the mark, unless damage was found again since {@link #count} returned this number. */
    public void clear(long count) throws IOException {
        lock.lock();
        try {
            if (count == findings) {
                Files.deleteIfExists(file.path());
                finding = null;
                listener.run();
            }
        } finally {
            lock.unlock();
        }
    }
}
