/** Detects the conditions of replication, such as a stalled channel, and reports them to each channel's conditions. */
@NullMarked
package dev.grapevine.gossipservice.health;

import org.jspecify.annotations.NullMarked;
