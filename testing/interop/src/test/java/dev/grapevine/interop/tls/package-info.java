/** Compares the certificate chains that Go peers and Grapevine peers accept in TLS handshakes. */
@NullMarked
package dev.grapevine.interop.tls;

import org.jspecify.annotations.NullMarked;
