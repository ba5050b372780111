package dev.grapevine.base.time;

import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Takes slow work (signature checks, block verification) off the loop and brings the result back to it. Results may
 * return in another order than the work was given.
 */
public interface Workers {
    /**
     * Runs {@code work} elsewhere, then {@code done} on the loop with its result, or with what it threw.
     *
     * <p>The queue behind it is bounded by the callers: each bounds what it has in flight.
     *
     * @param first whether it goes before everything that waits. That is for the few short checks that another node waits for and gives up
     *     after a while, as that of a handshake, or of what a peer under suspicion says, which must not stand behind those of a thousand
     *     members.
     */
    <T> void submit(boolean first, Callable<T> work, BiConsumer<@Nullable T, @Nullable Throwable> done);

    /** Runs work that may wait for its turn. */
    default <T> void submit(Callable<T> work, BiConsumer<@Nullable T, @Nullable Throwable> done) {
        submit(false, work, done);
    }
}
