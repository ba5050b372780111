package dev.grapevine.peer.health;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.stream.Stream;

/** Judges whether a peer is far behind others. It is compared with their height of five looks ago, so a burst that all work through does not count. */
final class Backlog {
    private static final int FAR = 100;
    private static final int LOOKS = 5;

    private final Deque<Long> theirs = new ArrayDeque<>();
    private boolean far;

    /** Notes the others' height, which is 0 while none of them is known. */
    void look(long theirHeight) {
        if (theirHeight == 0) {
            theirs.clear();
        } else {
            theirs.add(theirHeight);
        }
        if (theirs.size() > LOOKS) {
            theirs.remove();
        }
    }

    /** A peer that is far behind counts as such until it has reached that earlier height. */
    boolean isFar(long height, long theirHeight) {
        long earlier = Stream.concat(theirs.stream(), Stream.of(theirHeight))
                .min(Long::compareUnsigned)
                .orElseThrow();
        far = Long.compareUnsigned(earlier, far ? height : height + FAR) > 0;
        return far;
    }
}
