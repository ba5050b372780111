/** Locks between processes. */
@NullMarked
package dev.grapevine.proto.lock;

import org.jspecify.annotations.NullMarked;
