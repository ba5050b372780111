package dev.grapevine.state.lag;

import java.util.List;

/**
 * Where a peer stands in one channel. Every decision about lag is a function of the history of this record. All numbers are unsigned counts of blocks.
 *
 * @param received the verified blocks that are here without a gap, stored or not
 * @param durable the blocks that the ledger has committed
 * @param proven the blocks that are proven to exist, by a verified block or header
 * @param organisation the {@linkplain #credible credible} height of the other peers of this organisation
 * @param channel the credible height of all other peers
 */
public record Heights(long received, long durable, long proven, long organisation, long channel) {
    public static final int FAR = 100;

    /** Returns a height that more than a third of the peers have reached, so that a few cannot inflate it; 0 without peers. */
    public static long credible(List<Long> heights) {
        return heights.stream()
                .sorted((one, other) -> Long.compareUnsigned(other, one))
                .skip(heights.size() / 3)
                .findFirst()
                .orElse(0L);
    }

    /** Whether one height is far below another. A peer that was far behind counts as such until it has halved that distance. */
    public static boolean isFar(long height, long ahead, boolean wasFar) {
        return Long.compareUnsigned(ahead, height) > 0
                && Long.compareUnsigned(ahead - height, wasFar ? FAR / 2 : FAR) > 0;
    }

    public static long greater(long one, long other) {
        return Long.compareUnsigned(one, other) >= 0 ? one : other;
    }

    /** The blocks that exist, by proof or because enough peers say so. */
    public long known() {
        return greater(proven, channel);
    }

    /** The height that this peer should reach, for which the word of its organisation is enough. */
    public long target() {
        return greater(known(), organisation);
    }

    /** Whether clients would read a state here that is far behind. */
    public boolean isFarBehind(boolean wasFar) {
        return isFar(durable, target(), wasFar);
    }
}
