/** Follows a Go peer without taking part in its network, and lets a takeover adopt the result. */
@NullMarked
package dev.grapevine.migration.shadow;

import org.jspecify.annotations.NullMarked;
