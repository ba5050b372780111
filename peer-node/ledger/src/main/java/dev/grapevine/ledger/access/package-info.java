/**
 * A channel's ledger as programs read it: keys and their history, transactions as records instead of messages within messages, and
 * streams that go on where they ended. {@link dev.grapevine.ledger.access.ChannelLedger} is the entry.
 */
@NullMarked
package dev.grapevine.ledger.access;

import org.jspecify.annotations.NullMarked;
