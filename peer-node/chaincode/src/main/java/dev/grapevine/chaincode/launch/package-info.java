/** Builds, launches, restarts and stops chaincode packages. How a package runs is left to a {@link dev.grapevine.chaincode.launch.Launcher}. */
@NullMarked
package dev.grapevine.chaincode.launch;

import org.jspecify.annotations.NullMarked;
