/** The reasons why transactions are invalid. They are written for people, and no validation result depends on them. */
@NullMarked
package dev.grapevine.ledger.reason;

import org.jspecify.annotations.NullMarked;
