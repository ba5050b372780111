/** Overloads a peer while others hang, and checks that it lives, accounts for its memory, and recovers. */
@NullMarked
package dev.grapevine.bank.overload;

import org.jspecify.annotations.NullMarked;
