/**
 * Certificates and private keys as people keep them: one PEM reader for every file and text. The reader takes whatever Go's programs take,
 * so that a Fabric peer's folder serves a node, and names the fault of any other input.
 */
@NullMarked
package dev.grapevine.crypto.pem;

import org.jspecify.annotations.NullMarked;
