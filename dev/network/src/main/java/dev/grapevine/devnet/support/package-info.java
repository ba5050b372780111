/** Waiting and error handling for the threads that start, change and stop a development network. */
@NullMarked
package dev.grapevine.devnet.support;

import org.jspecify.annotations.NullMarked;
