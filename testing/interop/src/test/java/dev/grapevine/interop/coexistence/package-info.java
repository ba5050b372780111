/** Seeded runs of real processes, which check that Go peers are never worse off with a Grapevine member or after it has left. */
@NullMarked
package dev.grapevine.interop.coexistence;

import org.jspecify.annotations.NullMarked;
