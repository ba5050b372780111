/**
 * Random transactions that need no chaincode to run: write sets made by hand, endorsed with the keys of a network. One seed gives one
 * sequence of choices; what they come to depends on the blocks that the ordering service makes of them.
 */
@NullMarked
package dev.grapevine.interop.load;

import org.jspecify.annotations.NullMarked;
