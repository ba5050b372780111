package dev.grapevine.peer;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Joins channels with snapshots, one at a time and on a thread of its own: with a large one it takes minutes. */
final class SnapshotJoining {
    private static final Logger log = LoggerFactory.getLogger(SnapshotJoining.class);
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final Function<Path, Verdict<ChannelId>> join;
    private @Nullable Path folder;
    private @Nullable Thread thread;

    /** @param join joins a channel with the snapshot in a folder; an interrupt ends it */
    SnapshotJoining(Function<Path, Verdict<ChannelId>> join) {
        this.join = join;
    }

    /** The snapshot that a channel is being joined with. */
    synchronized Optional<Path> underway() {
        return Optional.ofNullable(folder);
    }

    /** Why no channel can be joined now, in Fabric's words; empty if one can. */
    Optional<Rejection> obstacle() {
        return underway()
                .map(snapshot -> new Rejection(
                        "busy",
                        "a ledger is being created from a snapshot at " + snapshot
                                + ". Call ledger creation again after it is done."));
    }

    synchronized CompletableFuture<Verdict<ChannelId>> begin(Path snapshot) {
        Optional<Rejection> busy = obstacle();
        if (busy.isPresent()) {
            return CompletableFuture.completedFuture(Verdict.rejected(busy.get()));
        }
        CompletableFuture<Verdict<ChannelId>> joined = new CompletableFuture<>();
        folder = snapshot;
        thread = new Thread(() -> joined.complete(run(snapshot)), "grapevine-joining");
        thread.setDaemon(true);
        thread.start();
        return joined;
    }

    private Verdict<ChannelId> run(Path snapshot) {
        Verdict<ChannelId> joined;
        try {
            joined = join.apply(snapshot);
        } catch (RuntimeException e) {
            log.error("Joining from a snapshot failed: directory={}", snapshot, e);
            joined = Verdict.rejected("joining-failed", e.toString());
        }
        synchronized (this) {
            folder = null;
        }
        if (!joined.isAccepted()) {
            log.error("Joining from a snapshot was refused: directory={} reason={}", snapshot, joined.rejection());
        }
        return joined;
    }

    /** Ends what is under way; nothing is left of it. */
    void stop() {
        Thread running;
        synchronized (this) {
            running = thread;
        }
        if (running == null) {
            return;
        }
        running.interrupt();
        try {
            running.join(PATIENCE.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
