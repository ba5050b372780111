/**
 * Verifies the zero-knowledge proofs of Idemix as Fabric's library does: an issuer's key, the possession of a credential, and a pseudonym's
 * signature. Milagro supplies the arithmetic of the curve FP256BN.
 *
 * <p>Everything here is immutable and safe from any thread.
 */
@NullMarked
package dev.grapevine.crypto.idemix;

import org.jspecify.annotations.NullMarked;
