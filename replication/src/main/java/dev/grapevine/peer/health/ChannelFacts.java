package dev.grapevine.peer.health;

import dev.grapevine.proto.ChannelId;
import java.util.Optional;

/**
 * The facts by which the health of a joined channel is judged.
 *
 * @param halted why the channel commits nothing more; empty while it commits
 * @param maintenance whether its ordering service is in maintenance mode
 */
public record ChannelFacts(ChannelId channel, Optional<String> halted, boolean maintenance, ChannelProgress progress) {}
