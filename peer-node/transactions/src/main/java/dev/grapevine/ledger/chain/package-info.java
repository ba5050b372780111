/**
 * The two types of the stored chain that applications see through {@code ChannelLedger}: an entry of a key's history, and the failure of a
 * ledger's storage. The packages that store the chain use them, and this package uses none of those.
 */
@NullMarked
package dev.grapevine.ledger.chain;

import org.jspecify.annotations.NullMarked;
