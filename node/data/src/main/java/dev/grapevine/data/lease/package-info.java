/**
 * Leases: only one peer has each at a time. Some named peers vote about them; whoever has the word of a majority has the lease, until a time
 * before the first of these words ends ({@link dev.grapevine.data.lease.Lease}). A {@link dev.grapevine.data.lease.Voter} gives its word to one at
 * a time and keeps it over a restart. So two never have the same lease, whatever is lost, late or cut off, as long as all name the same
 * voters, voters keep their disks, and clocks run equally fast within a few per cent.
 *
 * <h2>A voter's name has one vote</h2>
 *
 * <p>A replaced voter's old host can boot again with its old votes, also on the other side of a partition. Ignoring namesakes that see each
 * other would not help there. So the disks of a name are ordered by a <i>generation</i>, and every response carries the latest generation that
 * its voter knows for each name. These are the crash vectors of Michael, Ports, Sharma and Szekeres (DISC 2017). The rules are:
 *
 * <ol>
 *   <li>A replacement grants nothing, not even a renewal, until a majority of the list has stored its generation. These other voters are its
 *       <i>witnesses</i>: two in a list of three, and three in a list of four or five. With only half of an even list, two replacements could
 *       recover on opposite sides of a partition. In a list of two, the other voter is the only witness, and has seen every lease. Each witness
 *       reports its largest token and the end of its longest vote.
 *   <li>The replacement votes for no new holder until those votes have ended, and only for larger tokens.
 *   <li>A taker counts one vote for each name, and discards a response if any other response names a later generation of its sender. A
 *       replacement counts its witnesses in the same way, and takes over the generations that they know.
 *   <li>A disk is retired for good when it hears of a later generation of its name. Only in its first run, and before it has voted, does it
 *       choose a still later one instead.
 * </ol>
 *
 * <p>Two majorities share a name, and one disk backs one claim at a time. So two holders would need that name's votes from two disks, an old and
 * a new one. The majority with the old disk contains a witness of the new disk, because the list is too short for both to avoid each other. That
 * witness has voted either before or after it stored the new generation:
 *
 * <ul>
 *   <li>If it voted afterwards, its grant names the new generation, and the taker has discarded the old disk's vote.
 *   <li>If it voted before, its report covers that vote, and the new disk waits until the lease has ended. Every renewal is a new ballot, to
 *       which the same argument applies.
 * </ul>
 *
 * <p>If the witness has been replaced in turn, its successor has learnt the generation or the vote from its own witnesses. If too few witnesses
 * have their votes, the replacement needs all other voters, and waits for the longest possible lease. Safety does not depend on rule 4, which
 * only tells the operator.
 *
 * <p>A generation begins with the disk's creation time, so a half-finished replacement that boots again is retired by a later one. A replacement
 * that has stored nothing, or is still in its first run, counts as the newest disk and retires the serving voter. A slow clock usually costs one
 * more round of polls. But a replacement that has restarted, or has voted under another list, takes its predecessor's larger generation for that
 * of a successor, and retires itself. Retirement applies to one list, because any member can make up a list and lie in it.
 *
 * <p>The argument needs a witness that knows the old disk. An empty disk that reaches only voters which have never met its predecessor cannot be
 * told from a voter of a new cluster. Requiring all voters for a new list would close that gap, but a cluster could then not start with one voter
 * down. A list of one has no witnesses, and a copied disk has the generation of its original.
 *
 * <p>The argument also needs that witness in the old majority, as the disk that has stored the generation. Former hosts that form a majority and
 * have never heard of their successors see exactly what they saw before they were replaced. So no protocol can keep them from granting a lease.
 */
@NullMarked
package dev.grapevine.data.lease;

import org.jspecify.annotations.NullMarked;
