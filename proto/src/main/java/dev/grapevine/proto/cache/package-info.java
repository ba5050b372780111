/** Caches of results that are derived from what clients and other peers have sent. All of them share one memory budget. */
@NullMarked
package dev.grapevine.proto.cache;

import org.jspecify.annotations.NullMarked;
