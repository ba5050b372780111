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
 */
@NullMarked
package dev.grapevine.data;

import org.jspecify.annotations.NullMarked;
