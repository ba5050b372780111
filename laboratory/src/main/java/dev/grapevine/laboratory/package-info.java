/** The command that lists the benchmarks. */
@NullMarked
package dev.grapevine.laboratory;

import org.jspecify.annotations.NullMarked;
