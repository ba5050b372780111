/**
 * Signs with a key in a PKCS#11 token, such as an HSM, and finds that key as Fabric does. Only the key of the enrollment certificate is in the token.
 *
 * <p>{@code TokenKey} turns payloads into verified signatures. {@code TokenThreads} makes the calls on threads of their own and gives up on those
 * that hang, {@code Sessions} replaces broken sessions, and {@code NativeCryptoki} calls the vendor's library.
 */
@NullMarked
package dev.grapevine.crypto.pkcs11;

import org.jspecify.annotations.NullMarked;
