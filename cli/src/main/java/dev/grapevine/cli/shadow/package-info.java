/** The command that follows a Go peer, and its reports. */
@NullMarked
package dev.grapevine.cli.shadow;

import org.jspecify.annotations.NullMarked;
