/** The chaincode's side of the shim protocol, for the warm-up, the benchmarks and the tests. */
@NullMarked
package dev.grapevine.chaincode.script;

import org.jspecify.annotations.NullMarked;
