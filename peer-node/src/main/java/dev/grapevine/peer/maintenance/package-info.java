/**
 * The operations on a peer's ledgers, each in one class. {@link dev.grapevine.peer.maintenance.Maintenance} runs them in a running peer, and
 * {@link dev.grapevine.peer.maintenance.StoppedLedgers} opens a stopped one. Their methods block.
 */
@NullMarked
package dev.grapevine.peer.maintenance;

import org.jspecify.annotations.NullMarked;
