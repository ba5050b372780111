/** Locks between processes. */
@NullMarked
package dev.grapevine.base.lock;

import org.jspecify.annotations.NullMarked;
