/** Fabric's snapshots of a ledger: a folder of files from which a peer can join a channel without its blocks. */
@NullMarked
package dev.grapevine.ledger.snapshot;

import org.jspecify.annotations.NullMarked;
