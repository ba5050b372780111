/**
 * Trust by real MSPs and channel configurations: what {@link dev.grapevine.gossipservice.replication.ChannelTrust} is on a network. Safe from any
 * thread.
 */
@NullMarked
package dev.grapevine.gossipservice.trust;

import org.jspecify.annotations.NullMarked;
