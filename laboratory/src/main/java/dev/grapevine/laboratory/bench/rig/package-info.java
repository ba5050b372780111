/**
 * The parts that all benchmarks of peer processes share. A {@link dev.grapevine.laboratory.bench.rig.Testbed} gives out addresses and keys,
 * and a {@link dev.grapevine.laboratory.bench.rig.Network} runs an orderer and peers on it.
 */
@NullMarked
package dev.grapevine.laboratory.bench.rig;

import org.jspecify.annotations.NullMarked;
