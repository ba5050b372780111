/** The system chaincode {@code _lifecycle}: packages are installed, definitions approved and committed by calling it. */
@NullMarked
package dev.grapevine.chaincode.lifecycle;

import org.jspecify.annotations.NullMarked;
