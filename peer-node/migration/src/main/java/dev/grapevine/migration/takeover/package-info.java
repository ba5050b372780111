/**
 * Takes over the ledgers that a Go peer has left in a node's folder. {@link dev.grapevine.migration.takeover.Takeover} is the entry point; the other
 * classes read Fabric's files, and never write to them.
 */
@NullMarked
package dev.grapevine.migration.takeover;

import org.jspecify.annotations.NullMarked;
