/**
 * Whether a peer is well. {@link dev.grapevine.peer.health.HealthWatch} gathers facts on the node's loop, and {@code
 * PeerHealth} judges them: every check is a function of {@link dev.grapevine.peer.health.ChannelFacts}
 * alone.
 */
@NullMarked
package dev.grapevine.peer.health;

import org.jspecify.annotations.NullMarked;
