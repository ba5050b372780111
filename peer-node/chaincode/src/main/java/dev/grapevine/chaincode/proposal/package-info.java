/** What a client proposes, and what a peer needs to know of a channel to answer. */
@NullMarked
package dev.grapevine.chaincode.proposal;

import org.jspecify.annotations.NullMarked;
