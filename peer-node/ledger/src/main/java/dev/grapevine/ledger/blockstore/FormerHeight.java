package dev.grapevine.ledger.blockstore;

import dev.grapevine.base.Printable;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.rocks.PreResetHeight;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a chain that was rolled back or restored from serving its state, until it has caught up. All methods are thread-safe. */
public final class FormerHeight {
    private static final Logger LOG = LoggerFactory.getLogger(FormerHeight.class);

    private final PreResetHeight file;
    private final Lock lock = new ReentrantLock();
    private volatile long height;
    private volatile boolean isOpenEnded;

    /** @param present the height of the chain */
    FormerHeight(PreResetHeight file, Conditions conditions, LongSupplier present) throws IOException {
        this.file = file;
        this.height = file.read();
        this.isOpenEnded = file.isOpenEnded();
        conditions.derive(Condition.ROLLED_BACK, () -> rollback(present));
        conditions.derive(
                Condition.RESTORED,
                () -> isOpenEnded
                        ? Optional.of(
                                "it has " + present.getAsLong() + " blocks, and has yet to catch up with another node")
                        : Optional.empty());
    }

    private Optional<String> rollback(LongSupplier present) {
        long former = height;
        return former == 0
                ? Optional.empty()
                : Optional.of("it has " + present.getAsLong() + " of " + former
                        + " blocks, and this peer endorses nothing until it has them all again");
    }

    /** The height that the chain has yet to reach again; 0 if none is known. */
    long height() {
        return height;
    }

    /** Ends {@link Condition#ROLLED_BACK}. */
    public void reached() {
        end(true, false);
    }

    /** Ends {@link Condition#RESTORED}. */
    public void caughtUp() {
        if (isOpenEnded) {
            end(false, true);
        }
    }

    /** The wait ends even if the file cannot be changed, because the next start ends it again. */
    private void end(boolean hasHeight, boolean hasCaughtUp) {
        lock.lock();
        try {
            file.write(hasHeight ? 0 : height, isOpenEnded && !hasCaughtUp);
        } catch (IOException e) {
            LOG.warn(
                    "Cannot delete the height from before a rollback: directory={} reason={}",
                    file.directory(),
                    Printable.reason(e));
        } finally {
            height = hasHeight ? 0 : height;
            isOpenEnded = isOpenEnded && !hasCaughtUp;
            lock.unlock();
        }
    }
}
