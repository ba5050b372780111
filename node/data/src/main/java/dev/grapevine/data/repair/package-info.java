/** Finds and fetches the entries that a member lacks. */
@NullMarked
package dev.grapevine.data.repair;

import org.jspecify.annotations.NullMarked;
