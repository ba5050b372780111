/** The size limits of a client's request, and the spool for requests that are too large for the heap. */
@NullMarked
package dev.grapevine.comm.grpc.request;

import org.jspecify.annotations.NullMarked;
