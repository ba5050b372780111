/** Follows the heights of the Go peers of this organisation, and sends their followers the last blocks. */
@NullMarked
package dev.grapevine.gossipservice.gopeers;

import org.jspecify.annotations.NullMarked;
