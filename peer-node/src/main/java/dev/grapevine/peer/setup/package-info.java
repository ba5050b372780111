/** Gives a peer the backup, channels and chaincode packages that its configuration names. */
@NullMarked
package dev.grapevine.peer.setup;

import org.jspecify.annotations.NullMarked;
