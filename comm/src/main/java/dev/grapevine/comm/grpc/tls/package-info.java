/** Explains and remembers the TLS handshakes that fail over a certificate. */
@NullMarked
package dev.grapevine.comm.grpc.tls;

import org.jspecify.annotations.NullMarked;
