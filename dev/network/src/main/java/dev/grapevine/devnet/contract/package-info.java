/** Runs a contract's processes, and replaces them when its sources change. The processes outlast a restart of the peers. */
@NullMarked
package dev.grapevine.devnet.contract;

import org.jspecify.annotations.NullMarked;
