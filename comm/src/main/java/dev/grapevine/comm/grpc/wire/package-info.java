/** The frames, buffers, method names and failure texts that clients and servers share. */
@NullMarked
package dev.grapevine.comm.grpc.wire;

import org.jspecify.annotations.NullMarked;
