/** Decides which Go peers of this organisation get blocks from Grapevine peers, and sends them the blocks that they have missed. */
@NullMarked
package dev.grapevine.peer.gopeers;

import org.jspecify.annotations.NullMarked;
