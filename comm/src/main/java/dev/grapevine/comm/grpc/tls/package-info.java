/** The credentials, trust and contexts of TLS, and the explanation of handshakes that fail over a certificate. */
@NullMarked
package dev.grapevine.comm.grpc.tls;

import org.jspecify.annotations.NullMarked;
