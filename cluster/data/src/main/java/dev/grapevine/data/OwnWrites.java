package dev.grapevine.data;

import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.time.Pending;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Makes this peer's changes to one scope, one after the other. A change depends on the entries before it, as an addition to a counter does, so it
 * must not begin while a remote key is still signing its predecessor. With a key in memory nothing ever waits here.
 */
final class OwnWrites {
    static final int MAX_WAITING = 10_000;

    private final Queue<Change> waiting = new ArrayDeque<>();
    private final Queue<Pending<Verdict<Entry>>> signing = new ArrayDeque<>();
    private CompletableFuture<Verdict<Entry>> outcome = new CompletableFuture<>();
    private boolean advancing;

    private Consumer<Entry> store = entry -> {};

    private record Change(
            Supplier<List<Pending<Verdict<Entry>>>> entries,
            Consumer<Entry> store,
            CompletableFuture<Verdict<Entry>> outcome) {}

    /**
     * Makes a change when its turn has come.
     *
     * @param taker takes each signed entry
     * @return the outcome of the change's first entry; fails if the key cannot sign or {@code entries} throws
     */
    CompletableFuture<Verdict<Entry>> add(Supplier<List<Pending<Verdict<Entry>>>> entries, Consumer<Entry> taker) {
        if (waiting.size() >= MAX_WAITING) {
            return CompletableFuture.completedFuture(Verdict.rejected(
                    "too-many-writes", MAX_WAITING + " writes are already waiting for this node's key to sign them"));
        }
        Change change = new Change(entries, taker, new CompletableFuture<>());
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
            while (signing.isEmpty() ? !waiting.isEmpty() : signing.element().isSettled()) {
                if (signing.isEmpty()) {
                    begin(waiting.remove());
                } else {
                    signing.remove().then(this::finish, outcome::completeExceptionally);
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
            signing.addAll(change.entries().get());
        } catch (RuntimeException e) {
            outcome.completeExceptionally(e);
        }
        signing.forEach(entry -> entry.whenSettled(this::advance));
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
        signing.clear();
    }
}
