package dev.grapevine.peer.health;

import java.util.ArrayDeque;
import java.util.Deque;

/** Judges whether a peer is far behind others. It is compared with their height of five looks ago, so a burst that all work through does not count. */
final class Backlog {
    static final int FAR = 100;
    private static final int LOOKS = 5;

    private final Deque<Long> theirs = new ArrayDeque<>();
    private boolean far;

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
        far = Long.compareUnsigned(earlier, height + (far ? FAR / 2 : FAR)) > 0;
        return far;
    }
}
