/** The command {@code grapevine dev} and its web page. */
@NullMarked
package dev.grapevine.cli.dev;

import org.jspecify.annotations.NullMarked;
