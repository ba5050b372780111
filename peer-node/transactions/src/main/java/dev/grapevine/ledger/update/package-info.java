/** The joint changes of the valid transactions of a block, and the hash that peers compare them by. */
@NullMarked
package dev.grapevine.ledger.update;

import org.jspecify.annotations.NullMarked;
