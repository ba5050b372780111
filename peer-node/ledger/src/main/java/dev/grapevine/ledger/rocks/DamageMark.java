package dev.grapevine.ledger.rocks;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Conditions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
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
    private final Conditions conditions;
    private long findings;

    /** The conditions follow the mark from now on. */
    DamageMark(Path database, Conditions conditions) throws IOException {
        this.file = fileOf(database);
        this.conditions = conditions;
        report(database, conditions);
    }

    private static DurableFile fileOf(Path database) {
        return new DurableFile(LedgerFile.DAMAGED.beside(database));
    }

    /** Sets the condition from a database's stored mark. */
    public static void report(Path database, Conditions conditions) throws IOException {
        conditions.set(
                Condition.DAMAGED,
                fileOf(database).read().map(bytes -> Printable.of(new String(bytes, StandardCharsets.UTF_8))));
    }

    /** Records damage, and returns whether it is the first. If the disk does not take the file, the mark lasts until the database is closed. */
    boolean set(String what) {
        lock.lock();
        try {
            findings++;
            if (conditions.has(Condition.DAMAGED)) {
                return false;
            }
            conditions.raise(Condition.DAMAGED, what);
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
                DurableDirectories.delete(file.path());
                conditions.clear(Condition.DAMAGED);
            }
        } finally {
            lock.unlock();
        }
    }
}
