/** Streams to chaincodes that run by themselves, as services. */
@NullMarked
package dev.grapevine.chaincode.connection;

import org.jspecify.annotations.NullMarked;
