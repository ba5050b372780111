/** A chaincode that the tests serve themselves, for Go peers to run. */
@NullMarked
package dev.grapevine.interop.chaincode;

import org.jspecify.annotations.NullMarked;
