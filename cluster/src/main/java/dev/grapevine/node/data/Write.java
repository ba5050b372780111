package dev.grapevine.node.data;

import dev.grapevine.data.Entry;
import java.util.concurrent.CompletableFuture;

/** A change of shared data. Done when this peer has taken it and sends it to the others; fails with the reason if a limit forbids it. */
public final class Write extends CompletableFuture<Void> {
    private final DataAccess access;
    private final CompletableFuture<Entry> entry;

    private Write(DataAccess access, CompletableFuture<Entry> entry) {
        this.access = access;
        this.entry = entry;
    }

    static Write of(DataAccess access, CompletableFuture<Entry> entry) {
        Write write = new Write(access, entry);
        CompletableFuture<Boolean> unused = entry.handle(
                (taken, failure) -> failure == null ? write.complete(null) : write.completeExceptionally(failure));
        return write;
    }

    /**
     * Waits until others have it, too; most do after some milliseconds.
     *
     * @param peers how many have to have it, this one included
     * @return fails if fewer have it after ten seconds, or something newer has replaced it meanwhile
     */
    public CompletableFuture<Void> heldBy(int peers) {
        return entry.thenCompose(taken -> access.confirm(taken, peers));
    }
}
