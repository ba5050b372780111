/**
 * Private data: what a transaction wrote to a collection, as the endorser has sent it, and what the block says of it, which is hashes.
 *
 * <p>No text that is made here has a value or a plain key in it.
 */
@NullMarked
package dev.grapevine.ledger.privatedata;

import org.jspecify.annotations.NullMarked;
