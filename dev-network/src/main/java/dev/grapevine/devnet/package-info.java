/** A whole Fabric network in one process, for development and tests. {@link dev.grapevine.devnet.DevNetwork} is the entry point. */
@NullMarked
package dev.grapevine.devnet;

import org.jspecify.annotations.NullMarked;
