package dev.grapevine.crypto.pkcs11;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sessions with one token. Each call has a session to itself, and a call that fails is repeated in a new session. If new sessions do not
 * help, the library is reset for the next call. Safe from any thread.
 *
 * <p>After a failure, the peer tries the token every 5 s. If new sessions do not help, it calls {@code C_Finalize} and {@code C_Initialize},
 * which many libraries need to find a token again. It cannot do that while a call hangs in the library.
 */
final class Sessions {
    private static final Logger LOG = LoggerFactory.getLogger(Sessions.class);
    private static final int ATTEMPTS = 3;
    private static final long HUNG_LOGIN_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Cryptoki library;
    private final String label;
    private final String pin;
    private final Deque<Session> idle = new ConcurrentLinkedDeque<>();
    private final Lock loggingIn = new ReentrantLock();
    private final AtomicLong loginBegan = new AtomicLong(System.nanoTime());
    /** Tokens lock themselves after a few wrong PINs, so a refused PIN is never sent again. */
    private volatile boolean pinRefused;

    /** @param keys the handles of keys by their IDs, which need not outlive the session */
    private record Session(long handle, Map<ByteString, Long> keys) {}

    Sessions(Cryptoki library, String label, String pin) {
        this.library = library;
        this.label = label;
        this.pin = pin;
    }

    /**
     * Signs a digest, and waits for the token.
     *
     * @param finish encodes and verifies the token's result; throws {@link TokenException} if that is wrong
     */
    ByteString sign(ByteString keyId, ByteString digest, UnaryOperator<ByteString> finish) {
        Session reused = idle.poll();
        for (int attempt = 1; ; attempt++) {
            boolean first = attempt == 1;
            try {
                // The resets for a token that is away could otherwise break every attempt with another token.
                return library.withoutReset(
                        () -> sign(first && reused != null ? reused : open(), keyId, digest, finish));
            } catch (TokenException e) {
                if (pinRefused) {
                    // This call may have failed in an old session while another one logged in.
                    throw refusedPin();
                }
                if (attempt == ATTEMPTS) {
                    library.reset();
                    throw e;
                }
                LOG.debug("Signing again in a new PKCS#11 session: reason={}", e.getMessage());
                closeIdle();
            }
        }
    }

    private ByteString sign(Session session, ByteString keyId, ByteString digest, UnaryOperator<ByteString> finish) {
        try {
            long key = session.keys().computeIfAbsent(keyId, id -> find(session, id));
            ByteString signature = finish.apply(library.sign(session.handle(), key, digest));
            idle.push(session);
            return signature;
        } catch (RuntimeException e) {
            library.closeSession(session.handle());
            throw e;
        }
    }

    int limit() {
        return library.maxSessions(label);
    }

    private long find(Session session, ByteString id) {
        return library.findPrivateKey(session.handle(), id)
                .orElseThrow(
                        () -> new TokenException(
                                "the token " + label + " has no private key with the CKA_ID "
                                        + HexFormat.of().formatHex(id.toByteArray())
                                        + " (hexadecimal); if the key has another ID, set peer.BCCSP.PKCS11.AltID or peer.BCCSP.PKCS11.KeyIds"));
    }

    private Session open() {
        long handle = library.openSession(label);
        try {
            login(handle);
            return new Session(handle, new HashMap<>());
        } catch (RuntimeException e) {
            library.closeSession(handle);
            throw e;
        }
    }

    /** Logins take turns, so that a wrong PIN is tried only once. Only a login that has hung for long is overtaken. */
    private void login(long session) {
        boolean locked = false;
        try {
            locked = loggingIn.tryLock(2, TimeUnit.SECONDS);
            long now = System.nanoTime();
            long previous = loginBegan.get();
            if (locked) {
                loginBegan.set(now);
            } else if (now - previous < HUNG_LOGIN_NANOS || !loginBegan.compareAndSet(previous, now)) {
                throw new TokenException("the token " + label + " has not finished another login");
            }
            if (pinRefused || !library.login(session, pin)) {
                pinRefused = true;
                throw refusedPin();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TokenException("the login to the token " + label + " was interrupted");
        } finally {
            if (locked) {
                loggingIn.unlock();
            }
        }
    }

    private TokenException refusedPin() {
        return new TokenException(
                "the token " + label + " has refused the PIN; correct peer.BCCSP.PKCS11.Pin and start again");
    }

    /** Closes the sessions that are not in use, because whatever has broken one session has probably broken them too. */
    void closeIdle() {
        List<Session> closing = new ArrayList<>();
        for (Session session = idle.poll(); session != null; session = idle.poll()) {
            closing.add(session);
        }
        closing.forEach(session -> library.closeSession(session.handle()));
    }
}
