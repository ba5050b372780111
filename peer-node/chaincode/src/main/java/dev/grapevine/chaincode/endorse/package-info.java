/** The endorser: takes a signed proposal, has its chaincodes work on it, and makes what the peer signs. */
@NullMarked
package dev.grapevine.chaincode.endorse;

import org.jspecify.annotations.NullMarked;
