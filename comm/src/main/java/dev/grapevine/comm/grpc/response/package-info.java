/** The memory of responses that can wait for it, such as blocks and events. */
@NullMarked
package dev.grapevine.comm.grpc.response;

import org.jspecify.annotations.NullMarked;
