/** A channel's phase and conditions, and the table that says which operations each condition allows. */
@NullMarked
package dev.grapevine.ledger.lifecycle;

import org.jspecify.annotations.NullMarked;
