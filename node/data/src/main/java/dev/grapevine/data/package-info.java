/**
 * Data that the members of a network share without a ledger. Everything is an {@link dev.grapevine.data.Entry}: what one peer says under one
 * key, signed by it, with an end. Peers agree on one rule only: a writer's newer entry replaces its older one under the same key. Maps, sets,
 * counters and events are ways to read the entries of all writers ({@link dev.grapevine.data.Reading}).
 *
 * <p>{@link dev.grapevine.data.SharedEntries} is a node's entry point. Everything runs on the node's loop, except that an
 * {@link dev.grapevine.data.EntryStore} may be read from any thread. What always holds:
 *
 * <ul>
 *   <li>nothing enters a store or is passed on whose signature was not checked;
 *   <li>neither order nor repetition nor a writer that signs two different things changes what all hold in the end;
 *   <li>neither time nor a change of certificates removes a value of a map, set or counter that has no TTL;
 *   <li>a write that has been retired is never accepted again;
 *   <li>stores, questions and queues are bounded.
 * </ul>
 *
 * <p>The manual's page on the protocol has the usual case. These rules cover the rest:
 *
 * <ul>
 *   <li><b>Lapsed entries.</b> An entry lapses when its signature ends or its certificate is revoked. If it stays lapsed for 15 to 30 s of a
 *       renewal turn, any holder of its organisation that may write the collection signs it, with the same version. Other organisations remove it
 *       after an hour, or after a week of uptime if it lapsed while they were off. Only their own member signs {@code own} values, and it keeps
 *       signing a removed or expired one, because these have no serial numbers. A named event's signature lasts as long as those of the events
 *       that it hides.
 *   <li><b>Retired writes.</b> Serial numbers count up from a random start in each run. A peer removes replaced values and tombstones when they
 *       lapse, or when its quota or the scope is half full. The ranges lie in 64 buckets, by the upper six of the number's 63 bits. A bucket
 *       travels as an entry of the collection {@code retired/}, with two varints for each range: the gap before it, and its length. Peers merge
 *       buckets by union. A collection with a write rule has its own buckets in {@code retired/COLLECTION}, under the same rule. A bucket holds
 *       64 KiB, and a run with deletions leaves about 10 bytes. If a bucket is full, its tombstones stay for 14 days, and then leave no record.
 *   <li><b>Requests.</b> A requested entry comes with its writer's certificate, and an entry that a tombstone hides follows the tombstone in the
 *       same message. The hashes of a repair are salted, and the neighbour responds with its names in the buckets that differ, or asks for a finer
 *       digest.
 *   <li><b>Handover.</b> A leaving member names all its entries first, and then asks for 2,000 missing confirmations at a time. A later write on
 *       the receiver's disk counts for the entry that it has replaced. A group takes entries from any member, but gives them only to its own.
 *   <li><b>Leases.</b> A request lists all voters, and goes to all live members that have a voter's name. A voter whose current vote was requested
 *       under another list responds with {@code veto}. Voters exchange a {@code VoterRecord} when they first see a list, when one of them joins or
 *       restarts, and then with a backoff of up to a day.
 * </ul>
 *
 * <p>These are the reasons for some further choices:
 *
 * <ul>
 *   <li>Each element of a set carries a version vector, which says which additions a removal has seen. A list of those additions would grow
 *       forever.
 *   <li>A counter is a sum with one part for each start of each member, so a restarted member can count before it has recovered its earlier
 *       parts.
 *   <li>A member that writes too much is not banned, because all members would have to agree on that. A quota bounds it instead.
 *   <li>A renewed signature keeps the entry's version, so later writes still win.
 * </ul>
 */
@NullMarked
package dev.grapevine.data;

import org.jspecify.annotations.NullMarked;
