/** The benchmark of a network of real peer processes. */
@NullMarked
package dev.grapevine.laboratory.bench.processes;

import org.jspecify.annotations.NullMarked;
