/** Times single operations through the interfaces that users call, for a Grapevine peer beside a Go peer. */
@NullMarked
package dev.grapevine.laboratory.bench.features;

import org.jspecify.annotations.NullMarked;
