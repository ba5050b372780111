package dev.grapevine.node.data;

import dev.grapevine.base.Printable;
import dev.grapevine.base.time.Completions;
import dev.grapevine.data.Entry;
import dev.grapevine.data.EntryStore;
import dev.grapevine.data.Scope;
import dev.grapevine.data.SharedEntries;
import dev.grapevine.data.Statement;
import dev.grapevine.data.watch.CollectionWatch;
import dev.grapevine.data.watch.StateChange;
import dev.grapevine.node.Mailbox;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.Subscription;
import dev.grapevine.node.Subscriptions;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.api.OperationRefusedException;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** The way to the data of one scope from any thread. A node that has new certificates has other entries. */
record DataAccess(Scope scope, NodeRuntime<?> runtime, Subscriptions<?> subscriptions) {
    /** @throws IllegalArgumentException if this peer does not belong to the scope */
    EntryStore store() {
        return storeIn(runtime.partsForReading().member().data().entries());
    }

    private EntryStore storeIn(SharedEntries entries) {
        return loaded(entries)
                .store(scope)
                .orElseThrow(() -> new IllegalArgumentException("this peer does not belong to " + scope
                        + "; its scopes are everybody, its organisation, and the channels and groups that it has"
                        + " joined"));
    }

    /** A call that meets a renewal or a join waits for the disk, so that it never sees a half-loaded scope. */
    private SharedEntries loaded(SharedEntries entries) {
        CompletableFuture<Void> loaded = entries.loaded(scope);
        if (!loaded.isDone() && !runtime.loop().inLoop()) {
            loaded.copy()
                    .orTimeout(NodeRuntime.LONGEST_LOAD.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        }
        return entries;
    }

    /** Completes a future, unless the wait has ended because this member stops or leaves the scope. */
    void finish(CompletableFuture<Void> done, Runnable completion) {
        try {
            storeIn(entries());
            completion.run();
        } catch (IllegalStateException | IllegalArgumentException e) {
            done.completeExceptionally(e);
        }
    }

    SharedEntries entries() {
        return runtime.parts().member().data().entries();
    }

    Instant now() {
        return runtime.loop().wallTime();
    }

    Write write(Statement statement) {
        return write(held -> statement);
    }

    /** @param said makes what is written of what is there; on the loop */
    Write write(Function<EntryStore, Statement> said) {
        CompletableFuture<Entry> taken = new CompletableFuture<>();
        CompletableFuture<Void> saved = runtime.begin((parts, done) -> {
            SharedEntries entries = parts.member().data().entries();
            entries.whenLoaded(scope, () -> {
                CompletableFuture<?> unused = entries.write(scope, said)
                        .thenCompose(written -> save(entries, written, taken))
                        .whenComplete((nothing, failure) -> {
                            if (failure == null) {
                                done.complete(null);
                            } else {
                                done.completeExceptionally(Completions.cause(failure));
                            }
                        });
            });
        });
        return Write.of(this, taken, saved);
    }

    private CompletableFuture<Void> save(
            SharedEntries entries, Verdict<Entry> written, CompletableFuture<Entry> taken) {
        if (!written.isAccepted()) {
            throw new IllegalArgumentException(written.rejection().detail());
        }
        taken.complete(written.value());
        return entries.saved(scope, written.value()).exceptionally(failure -> {
            throw new OperationRefusedException(
                    "the write is not on this member's disk, but it can be read and may reach the other members: "
                            + Printable.reason(Objects.requireNonNullElse(failure.getCause(), failure)));
        });
    }

    CompletableFuture<Void> confirm(Entry entry, int peers) {
        return runtime.begin((parts, done) -> entries().confirm(scope, entry, peers, having -> {
            if (having >= peers) {
                done.complete(null);
            } else {
                finish(
                        done,
                        () -> done.completeExceptionally(new OperationRefusedException("after ten seconds only "
                                + having + " peers have " + entry + ", instead of " + peers)));
            }
        }));
    }

    /** Subscribes to a collection's state, with a watch that {@code watching} creates for a receiver of changes. */
    <V> Subscription subscribe(
            Executor executor,
            Consumer<StateChange<V>> listener,
            Function<Consumer<StateChange<V>>, CollectionWatch> watching) {
        Mailbox<StateChange<V>> mailbox = subscriptions.stateMailbox(executor, listener);
        return subscribe(mailbox, watching.apply(mailbox::offer));
    }

    Subscription subscribe(Mailbox<?> mailbox, CollectionWatch watch) {
        return subscriptions.subscribe(
                mailbox,
                parts -> parts.member().data().entries().watch(scope, watch),
                parts -> parts.member().data().entries().unwatch(watch));
    }
}
