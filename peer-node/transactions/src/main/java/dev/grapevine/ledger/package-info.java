/** The validating ledger of one channel. */
@NullMarked
package dev.grapevine.ledger;

import org.jspecify.annotations.NullMarked;
