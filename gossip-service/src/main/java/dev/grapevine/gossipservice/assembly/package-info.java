/** Assembles the gossip service in a process, both for a whole peer and for an application's ledger. */
@NullMarked
package dev.grapevine.gossipservice.assembly;

import org.jspecify.annotations.NullMarked;
