/** Decides, as a pure function, whether a peer pulls a channel's blocks from the ordering service, passes them on, and may lead. */
@NullMarked
package dev.grapevine.gossipservice.supply;

import org.jspecify.annotations.NullMarked;
