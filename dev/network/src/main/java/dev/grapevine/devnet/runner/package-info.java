/** Turns the description of a network into nodes in this process, or into the configuration of a peer's own process. */
@NullMarked
package dev.grapevine.devnet.runner;

import org.jspecify.annotations.NullMarked;
