/** The memory budget of the process and its named accounts. */
@NullMarked
package dev.grapevine.base.memory;

import org.jspecify.annotations.NullMarked;
