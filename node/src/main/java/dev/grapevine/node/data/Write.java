package dev.grapevine.node.data;

import dev.grapevine.data.Entry;
import dev.grapevine.proto.api.PublicApi;
import java.util.concurrent.CompletableFuture;

/**
 * A change of shared data. This future completes when the change is on the local member's disk. Concurrent changes
 * share a sync, and an event is not saved. It fails if the change exceeds a limit, or if the disk fails; in that case the
 * change may still reach the other members.
 */
@PublicApi
public final class Write extends CompletableFuture<Void> {
    private final DataAccess access;
    private final CompletableFuture<Entry> entry;
    private final CompletableFuture<Void> saved;

    private Write(DataAccess access, CompletableFuture<Entry> entry, CompletableFuture<Void> saved) {
        this.access = access;
        this.entry = entry;
        this.saved = saved;
    }

    /** @param entry completes on the loop when the change is in memory, and never if it is refused */
    static Write of(DataAccess access, CompletableFuture<Entry> entry, CompletableFuture<Void> saved) {
        Write write = new Write(access, entry, saved);
        CompletableFuture<Boolean> unused = saved.handle(
                (nothing, failure) -> failure == null ? write.complete(null) : write.completeExceptionally(failure));
        return write;
    }

    /**
     * Returns a future that completes when enough members have the change on their disks, which usually takes milliseconds. It fails
     * after ten seconds, also if a different value has replaced the change first. A counter's later additions do not replace it.
     *
     * @param peers the required number of members, including this member
     */
    public CompletableFuture<Void> heldBy(int peers) {
        // The other members sync their disks while this one does.
        CompletableFuture<Void> held = entry.thenCompose(taken -> access.confirm(taken, peers));
        return saved.thenCompose(nothing -> held);
    }
}
