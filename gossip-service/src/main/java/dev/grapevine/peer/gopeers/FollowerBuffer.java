package dev.grapevine.peer.gopeers;

import dev.grapevine.proto.time.Scheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the room in the block buffers of Go followers from their announced heights. A channel that fills a buffer between two announcements gets
 * more room, because its followers must be that fast anyway. On the loop only.
 */
final class FollowerBuffer {
    /** The value of {@code peer.gossip.state.blockBufferSize} in Fabric's sample configuration. */
    private static final int BLOCKS = 20;
    /** Nearly two intervals between announcements. */
    private static final Duration RECENT = Duration.ofSeconds(7);
    /** A follower that is stuck holds up the others for no longer. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(15);

    private final Scheduler scheduler;
    private final Deque<Long> newBlocks = new ArrayDeque<>();
    private @Nullable Long fullSince;

    FollowerBuffer(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    void blockOrdered() {
        forgetOld();
        newBlocks.add(scheduler.nanoTime());
    }

    /** Returns how many more blocks may be sent while so many are not announced yet. */
    long room(long unconfirmed) {
        forgetOld();
        long room = Math.max(BLOCKS, newBlocks.size()) - unconfirmed;
        if (room > 0) {
            fullSince = null;
            return room;
        }
        if (fullSince == null) {
            fullSince = scheduler.nanoTime();
        }
        return scheduler.nanoTime() - fullSince < LONGEST_WAIT.toNanos() ? 0 : BLOCKS;
    }

    private void forgetOld() {
        while (!newBlocks.isEmpty() && scheduler.nanoTime() - newBlocks.getFirst() > RECENT.toNanos()) {
            newBlocks.remove();
        }
    }
}
