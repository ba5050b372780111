package dev.grapevine.state;

import java.util.List;

/** Draws conclusions from the heights that other peers announce, which nobody has verified. */
public final class Heights {
    private Heights() {}

    /** Returns a height that more than a third of the peers have reached, so that a few cannot inflate it; 0 without peers. */
    public static long credible(List<Long> heights) {
        return heights.stream()
                .sorted((one, other) -> Long.compareUnsigned(other, one))
                .skip(heights.size() / 3)
                .findFirst()
                .orElse(0L);
    }
}
