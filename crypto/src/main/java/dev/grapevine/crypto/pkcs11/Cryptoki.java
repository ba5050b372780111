package dev.grapevine.crypto.pkcs11;

import com.google.protobuf.ByteString;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** The functions of a PKCS#11 library that signing needs. Every method may block, and throws {@link TokenException} on failure. */
interface Cryptoki {
    /** Opens a session with the first token that has this label. */
    long openSession(String label);

    /** Returns how many sessions the token allows at a time. */
    int maxSessions(String label);

    /** Logs in as the user, unless this process is logged in; false if the token refuses the PIN. */
    boolean login(long session, String pin);

    /** Returns the handle of the first private key with this {@code CKA_ID}. */
    OptionalLong findPrivateKey(long session, ByteString id);

    /** Signs a digest with {@code CKM_ECDSA}, and returns R and S in two halves. */
    ByteString sign(long session, long key, ByteString digest);

    /** Closes a session, and ignores a failure. */
    void closeSession(long session);

    /**
     * Finalises the library, so that the next session initialises it again. Many libraries find a token that has been away only after that.
     *
     * @return whether that was done, which closes all sessions
     */
    boolean reset();

    /** Makes several calls, between which no other thread resets the library. */
    default <T> T withoutReset(Supplier<T> calls) {
        return calls.get();
    }
}
