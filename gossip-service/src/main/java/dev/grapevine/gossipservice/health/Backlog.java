package dev.grapevine.gossipservice.health;

import dev.grapevine.state.lag.Heights;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Judges whether a peer is far behind others. It is compared with their height of five looks ago, so a burst that all work through does not count.
 *
 * <p>The other height is one that was announced or proven. A peer that knows no other peer counts only the blocks and
 * headers that it has received.
 */
final class Backlog {

    private static final int LOOKS = 5;

    private final Deque<Long> theirs = new ArrayDeque<>();
    private boolean far;
    private boolean hadPeers;

    /** Takes a look at the blocks that are known to exist. The first announcements count at once, because they are no burst. */
    boolean look(Heights heights) {
        if (!hadPeers && heights.channel() != 0) {
            theirs.clear();
        }
        hadPeers = heights.channel() != 0;
        return look(heights.durable(), heights.known());
    }

    /**
     * Takes a look, and returns whether the peer is far behind. It then counts as such until it has halved that distance.
     *
     * @param theirHeight 0 while none of the others is known
     */
    boolean look(long height, long theirHeight) {
        if (theirHeight == 0) {
            theirs.clear();
        } else {
            theirs.add(theirHeight);
        }
        if (theirs.size() > LOOKS) {
            theirs.remove();
        }
        long earlier = theirs.stream().min(Long::compareUnsigned).orElse(0L);
        far = Heights.isFar(height, earlier, far);
        return far;
    }
}
