/** The memory of large blocks: their budget, the heap that they need, and their serialisation without a copy. */
@NullMarked
package dev.grapevine.base.large;

import org.jspecify.annotations.NullMarked;
