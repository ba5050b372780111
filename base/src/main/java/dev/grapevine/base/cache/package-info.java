/** Caches of results that are derived from what clients and other peers have sent. All of them share one memory budget. */
@NullMarked
package dev.grapevine.base.cache;

import org.jspecify.annotations.NullMarked;
