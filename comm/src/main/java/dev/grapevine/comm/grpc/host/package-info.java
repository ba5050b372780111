/** Resolves the name of a host or of its proxy, and connects to whichever of its addresses responds. */
@NullMarked
package dev.grapevine.comm.grpc.host;

import org.jspecify.annotations.NullMarked;
