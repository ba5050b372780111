/** The benchmark of shared data, whose peers all run in its own process. */
@NullMarked
package dev.grapevine.laboratory.bench.data;

import org.jspecify.annotations.NullMarked;
