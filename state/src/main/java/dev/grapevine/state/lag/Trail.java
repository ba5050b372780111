package dev.grapevine.state.lag;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * Judges whether this peer lacks a block that others have had for ten seconds. It then trails until it has halved that delay. The distance in blocks
 * does not matter, so a busy peer that is always a moment behind does not trail.
 */
public final class Trail {
    private static final int SECONDS = 10;

    /** The heights of the others, the newest first. */
    private final Deque<Long> heights = new ArrayDeque<>();

    private long goal;

    /** Takes the look of one second. The height of the others is 0 if there is nothing to compare. */
    public void look(long own, long theirs) {
        heights.addFirst(theirs);
        if (heights.size() > SECONDS + 1) {
            heights.removeLast();
        }
        int seconds = goal == 0 ? SECONDS : SECONDS / 2;
        long held = heights.size() <= seconds
                ? 0
                : heights.stream()
                        .limit(seconds + 1L)
                        .min(Long::compareUnsigned)
                        .orElseThrow();
        goal = Long.compareUnsigned(held, own) > 0 ? held : 0;
    }

    /** Returns the height that this peer should have reached by now, while it trails. */
    public OptionalLong goal() {
        return goal == 0 ? OptionalLong.empty() : OptionalLong.of(goal);
    }
}
