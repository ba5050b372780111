/**
 * Trust by real MSPs and channel configurations: what {@link dev.grapevine.peer.replication.ChannelTrust} is on a network. Safe from any
 * thread.
 */
@NullMarked
package dev.grapevine.peer.trust;

import org.jspecify.annotations.NullMarked;
