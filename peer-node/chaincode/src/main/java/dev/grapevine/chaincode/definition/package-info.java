/** How chaincodes are defined in a channel: the records of {@code _lifecycle}, and what follows from them for this peer. */
@NullMarked
package dev.grapevine.chaincode.definition;

import org.jspecify.annotations.NullMarked;
