/**
 * How blocks reach the Grapevine peers of our organisation: along a tree that is another one for each block and that nobody
 * keeps, with digests to see that it reached everybody, and offers and requests to mend it where it did not. On the loop only.
 *
 * <p>{@link dev.grapevine.channel.spread.BlockSpread} is the entry point. A {@code Forwarding} is a block we have and answer for towards
 * others, a {@code AnnouncedBlock} one that we have heard of. Both are bounded in number, and of a block that a peer claims to have
 * nothing is believed but that the peer may be asked for it.
 *
 * <p>The manual's page on the protocol has the usual case, and {@code SpreadTuning} the bounds and delays. These rules cover the rest:
 *
 * <ul>
 *   <li>A peer divides its interval evenly, with a neighbour at the head of each part if possible, and sends to the largest part first. The leader
 *       notifies the next block's root, so that their connection is ready.
 *   <li>A digest promises each copy of a large block. The receiver asks another peer if its links stay silent for half the {@link LargeBlockWait},
 *       or if a copy that was promised later arrives first. It waits 200 ms longer on a link that has just carried other data.
 *   <li>A peer whose copy took two thirds of that wait offers the block before it sends it, because the others may have requested it elsewhere.
 *   <li>If a receiver's connection has broken, its interval is offered to other peers at once. A peer that already has an offered block takes over
 *       the interval. A peer with a broken connection gets an interval only if no other Grapevine peer is in it, and the sender then pushes to the
 *       interval's Go peers itself.
 *   <li>The leader, and a peer whose copy was slow, announce a large block to all their neighbours at once.
 *   <li>A peer that lacks an announced block asks the announcers, then two other peers, and then offers the block to the whole ring. A peer that
 *       receives a forged copy asks at once.
 *   <li>If several peers supply blocks, they only offer a block to their roots. A peer with a reliable stream tells the next eight of its blocks,
 *       and requests an announced block when its own stream has been silent for another half second.
 *   <li>A peer that is too far behind refuses a block without verification, and reports its limit. Digests carry their sender's height, so the
 *       lagging peer knows whom to ask.
 *   <li>A route says whether Go peers may have the block. They get an ordinary push from the peer whose interval contains only Go peers. A block
 *       from a Go peer is offered to the tree's root, at once if the leader is a Go peer, and otherwise after 20 ms.
 *   <li>State transfer does not ask a peer from which gossip still expects a block, and gossip does not ask for a block that state transfer has
 *       requested.
 *   <li>A message has at most 256 digests, and a peer is sent at most three copies of a block.
 * </ul>
 */
@NullMarked
package dev.grapevine.channel.spread;

import org.jspecify.annotations.NullMarked;
