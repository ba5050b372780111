package dev.grapevine.gossipservice.health;

import dev.grapevine.proto.health.ChannelFault;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The facts that tell whether a joined channel gets and commits its blocks.
 *
 * @param halted why the channel commits nothing more; empty while it commits
 * @param stall how long the next block has waited for its commit, and what the committing thread is doing; empty unless that is too long
 * @param maintenance whether its ordering service is in maintenance mode
 * @param unserved whether it is behind, and no other peer serves its next block
 * @param heapNeed which heap the channel's largest blocks need; empty if the present heap is enough
 */
record ChannelFacts(
        Optional<String> halted,
        Optional<String> stall,
        boolean maintenance,
        boolean unserved,
        ChannelProgress progress,
        Optional<String> heapNeed) {
    /** Raises the first condition that holds and clears the others, because each one causes those after it. */
    void reportTo(ChannelFault.Sink conditions) {
        boolean isExplained = false;
        for (Map.Entry<ChannelFault, Optional<String>> finding : findings()) {
            conditions.set(finding.getKey(), isExplained ? Optional.empty() : finding.getValue());
            isExplained |= finding.getValue().isPresent();
        }
    }

    private List<Map.Entry<ChannelFault, Optional<String>>> findings() {
        String height = "at height " + Long.toUnsignedString(progress.height());
        String heights = height + " while other nodes are at " + Long.toUnsignedString(progress.known());
        String noSource = "it is " + height + ", and the peers that are ahead have pruned the next block, have joined"
                + " from a later snapshot, or do not respond";
        String still = "it has had no block for " + progress.minutesStill() + " minutes " + heights
                + heapNeed.map(need -> "; the next block may be too large: " + need)
                        .orElse("");
        return List.of(
                Map.entry(ChannelFault.HALTED, halted),
                Map.entry(ChannelFault.NOT_COMMITTING, stall),
                Map.entry(ChannelFault.MAINTENANCE, when(maintenance, "its ordering service is in maintenance mode")),
                Map.entry(ChannelFault.UNSERVED, when(unserved, noSource)),
                Map.entry(ChannelFault.STALLED, when(progress.standsStill(), still)),
                Map.entry(ChannelFault.FALLING_BEHIND, when(progress.fallsBehind(), heights)));
    }

    private static Optional<String> when(boolean holds, String detail) {
        return holds ? Optional.of(detail) : Optional.empty();
    }
}
