/** The input, output and failures that all commands share. */
@NullMarked
package dev.grapevine.cli.console;

import org.jspecify.annotations.NullMarked;
