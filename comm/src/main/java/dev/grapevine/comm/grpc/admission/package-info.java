/**
 * Decides which connections, calls and messages a node takes, and bounds their memory before gRPC sees them. {@link
 * dev.grapevine.comm.grpc.admission.Admission} guards a server.
 */
@NullMarked
package dev.grapevine.comm.grpc.admission;

import org.jspecify.annotations.NullMarked;
