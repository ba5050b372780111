/** Measures the committed transactions per second of a whole network, as its gateway clients see them. */
@NullMarked
package dev.grapevine.laboratory.bench.network;

import org.jspecify.annotations.NullMarked;
