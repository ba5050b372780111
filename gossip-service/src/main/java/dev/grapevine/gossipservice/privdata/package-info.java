/**
 * The part of private data that needs no ledger: its settings, and pushes to the members of a collection.
 * {@link dev.grapevine.gossipservice.privdata.PushForwarder} passes write sets on for a peer that does not store them.
 *
 * <p>Everything runs on the node's loop. Private data passes through as bytes; no text made here holds a key or a value.
 */
@NullMarked
package dev.grapevine.gossipservice.privdata;

import org.jspecify.annotations.NullMarked;
