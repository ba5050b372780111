/** Lets the flow control windows of connections follow their lines, within one account. */
@NullMarked
package dev.grapevine.comm.grpc.window;

import org.jspecify.annotations.NullMarked;
