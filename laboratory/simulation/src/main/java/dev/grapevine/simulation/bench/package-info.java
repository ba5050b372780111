/**
 * The benchmarks in which Fabric's own gossip was measured, with peers of ours: everything real, but for the ledgers unless they are
 * asked for. {@link dev.grapevine.simulation.bench.Benchmark} names them; {@code laboratory/README.md} says what they mean. One
 * measuring thread runs a benchmark; the peers share their loops' threads, workers and network threads.
 */
@NullMarked
package dev.grapevine.simulation.bench;

import org.jspecify.annotations.NullMarked;
