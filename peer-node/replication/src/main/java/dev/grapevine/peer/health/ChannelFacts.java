package dev.grapevine.peer.health;

import dev.grapevine.proto.ChannelId;
import java.util.Optional;

/**
 * The facts by which the health of a joined channel is judged.
 *
 * @param halted why the channel commits nothing more; empty while it commits
 * @param fork which other organisations agree with each other and not with this peer; empty unless there are at least two
 * @param maintenance whether its ordering service is in maintenance mode
 * @param unserved whether it is behind, and no other peer serves its next block
 * @param stall how long the next block has waited for its commit, and what the committing thread is doing; empty unless that is too long
 * @param heapNeed which heap the channel's largest blocks need; empty if the present heap is enough
 */
public record ChannelFacts(
        ChannelId channel,
        Optional<String> halted,
        Optional<String> fork,
        boolean maintenance,
        ChannelProgress progress,
        boolean unserved,
        Optional<String> stall,
        Optional<String> heapNeed) {
    /** The facts of a channel whose blocks other peers serve, whose ledger works and whose heap is large enough. */
    public ChannelFacts(
            ChannelId channel,
            Optional<String> halted,
            Optional<String> fork,
            boolean maintenance,
            ChannelProgress progress) {
        this(channel, halted, fork, maintenance, progress, false, Optional.empty(), Optional.empty());
    }
}
