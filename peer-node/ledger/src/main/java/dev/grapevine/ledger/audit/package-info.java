/** Looks for damage in an open ledger: in its files, in its hash chain and in its private data. */
@NullMarked
package dev.grapevine.ledger.audit;

import org.jspecify.annotations.NullMarked;
