/** How chaincodes and their collections are defined in the state before a block, and which policies follow from that. */
@NullMarked
package dev.grapevine.ledger.definition;

import org.jspecify.annotations.NullMarked;
