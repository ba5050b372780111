/** Facts about a node's own health: its certificates, and invariants that were broken. */
@NullMarked
package dev.grapevine.node.health;

import org.jspecify.annotations.NullMarked;
