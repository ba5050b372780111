/**
 * The export of snapshots in Fabric's format: the requests of administrators, and the thread that writes a snapshot from a copy of a
 * channel's database.
 */
@NullMarked
package dev.grapevine.ledger.export;

import org.jspecify.annotations.NullMarked;
