/** Runs random ledger operations on one peer, and compares it after each of them with a peer that is left alone. */
@NullMarked
package dev.grapevine.interop.differential;

import org.jspecify.annotations.NullMarked;
