/** Tells clients and the log why transactions are invalid, and which keys cause the most conflicts. */
@NullMarked
package dev.grapevine.ledger.explain;

import org.jspecify.annotations.NullMarked;
