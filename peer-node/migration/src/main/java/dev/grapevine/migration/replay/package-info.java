/** Validates a Go peer's chain a second time, and compares the results block by block. */
@NullMarked
package dev.grapevine.migration.replay;

import org.jspecify.annotations.NullMarked;
