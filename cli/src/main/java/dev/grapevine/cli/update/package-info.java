/** Predicts what a configuration update does to a channel, before it is signed and submitted. */
@NullMarked
package dev.grapevine.cli.update;

import org.jspecify.annotations.NullMarked;
