/** The form of transactions: their content, and the validation code that their form earns. */
@NullMarked
package dev.grapevine.ledger.form;

import org.jspecify.annotations.NullMarked;
