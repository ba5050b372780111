/** The gRPC server at which launched chaincodes register. */
@NullMarked
package dev.grapevine.chaincode.server;

import org.jspecify.annotations.NullMarked;
