package dev.grapevine.data;

import dev.grapevine.base.time.Pending;
import dev.grapevine.proto.Verdict;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes this peer's changes to one scope, one after the other. A change depends on the entries before it, as an addition to a counter does, so it
 * must not begin while a remote key is still signing its predecessor. With a key in memory nothing ever waits here.
 *
 * <p>A member keeps its writes that are dated in the future, also through a restart. After its clock is corrected, it
 * signs its remaining values again, and can add to counters at once. While a write to a map or set is dated in the
 * future, the member's deletions count against its quota for as long as their tombstones last.
 */
final class OwnWrites {
    static final int MAX_WAITING = 10_000;

    private final Queue<Change> waiting = new ArrayDeque<>();
    private @Nullable Pending<Verdict<Entry>> signing;
    private CompletableFuture<Verdict<Entry>> outcome = new CompletableFuture<>();
    private boolean advancing;

    private Consumer<Entry> store = entry -> {};

    private record Change(
            Supplier<Pending<Verdict<Entry>>> entry,
            Consumer<Entry> store,
            CompletableFuture<Verdict<Entry>> outcome) {}

    /**
     * Makes a change when its turn has come.
     *
     * @param taker takes the signed entry
     * @return the outcome; fails if the key cannot sign or {@code entry} throws
     */
    CompletableFuture<Verdict<Entry>> add(Supplier<Pending<Verdict<Entry>>> entry, Consumer<Entry> taker) {
        if (waiting.size() >= MAX_WAITING) {
            return CompletableFuture.completedFuture(Verdict.rejected(
                    "too-many-writes", MAX_WAITING + " writes are already waiting for this node's key to sign them"));
        }
        Change change = new Change(entry, taker, new CompletableFuture<>());
        waiting.add(change);
        advance();
        return change.outcome();
    }

    private void advance() {
        if (advancing) {
            return;
        }
        advancing = true;
        try {
            while (signing == null ? !waiting.isEmpty() : signing.isSettled()) {
                Pending<Verdict<Entry>> signed = signing;
                signing = null;
                if (signed == null) {
                    begin(waiting.remove());
                } else {
                    signed.then(this::finish, outcome::completeExceptionally);
                }
            }
        } catch (RuntimeException e) {
            outcome.completeExceptionally(e);
            throw e;
        } finally {
            advancing = false;
        }
    }

    private void begin(Change change) {
        outcome = change.outcome();
        store = change.store();
        try {
            signing = change.entry().get();
            signing.whenSettled(this::advance);
        } catch (RuntimeException e) {
            outcome.completeExceptionally(e);
        }
    }

    private void finish(Verdict<Entry> written) {
        written.accepted().ifPresent(store);
        outcome.complete(written);
    }

    /** Refuses the changes that have not been made. */
    void stop() {
        Verdict<Entry> left =
                Verdict.rejected("foreign-scope", "this peer left the scope before it had signed the write");
        outcome.complete(left);
        waiting.forEach(change -> change.outcome().complete(left));
        waiting.clear();
        signing = null;
    }
}
