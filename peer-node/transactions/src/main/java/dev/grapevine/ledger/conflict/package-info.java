/** Whether what a transaction read is still so when its turn comes (multi-version concurrency control). */
@NullMarked
package dev.grapevine.ledger.conflict;

import org.jspecify.annotations.NullMarked;
