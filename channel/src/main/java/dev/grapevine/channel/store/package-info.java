/**
 * The stores of messages and blocks. Stores are bounded in bytes, run no timer while they are empty, and are touched on
 * the loop only. The stores hold verified messages; the caller does the checking.
 */
@NullMarked
package dev.grapevine.channel.store;

import org.jspecify.annotations.NullMarked;
