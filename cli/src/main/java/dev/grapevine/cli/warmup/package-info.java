/** Runs blocks and proposals through a throw-away network in a peer's process, so that the JVM has compiled their code when real ones arrive. */
@NullMarked
package dev.grapevine.cli.warmup;

import org.jspecify.annotations.NullMarked;
