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
 */
public record ChannelFacts(
        ChannelId channel,
        Optional<String> halted,
        Optional<String> fork,
        boolean maintenance,
        ChannelProgress progress,
        boolean unserved) {
    /** The facts about a channel whose blocks other peers serve. */
    public ChannelFacts(
            ChannelId channel,
            Optional<String> halted,
            Optional<String> fork,
            boolean maintenance,
            ChannelProgress progress) {
        this(channel, halted, fork, maintenance, progress, false);
    }
}
