/**
 * Endorsements: the signers of a transaction, and whether they satisfy the policies of all that it changes.
 *
 * <p>Signatures depend on the channel's configuration alone: they are checked on any thread, for blocks to come as well. Policies
 * are evaluated in the order of the chain.
 */
@NullMarked
package dev.grapevine.ledger.endorsement;

import org.jspecify.annotations.NullMarked;
