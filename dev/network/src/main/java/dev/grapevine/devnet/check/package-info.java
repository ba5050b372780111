/** Finds bugs in contracts by watching their messages and by checking their definitions. No check changes a transaction. */
@NullMarked
package dev.grapevine.devnet.check;

import org.jspecify.annotations.NullMarked;
