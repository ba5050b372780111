package dev.grapevine.crypto.pkcs11;

/** A PKCS#11 token has failed, or its settings are wrong. The message never contains the PIN. */
public final class TokenException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TokenException(String message) {
        super(message);
    }
}
