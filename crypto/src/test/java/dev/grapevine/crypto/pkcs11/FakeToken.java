package dev.grapevine.crypto.pkcs11;

import com.google.protobuf.ByteString;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** A token in memory that can lose its sessions, change its PIN or key, and hang. Like a real one, it often returns a high S. */
final class FakeToken implements Cryptoki {
    final Set<Long> sessions = ConcurrentHashMap.newKeySet();
    final AtomicInteger refusedPins = new AtomicInteger();
    volatile String pin = "1234";
    volatile PrivateKey key;
    volatile int maxSessions = Integer.MAX_VALUE;
    /** A signature waits for the gate that is set when it begins. */
    volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

    volatile CompletableFuture<Boolean> loginGate = CompletableFuture.completedFuture(true);

    final Semaphore begun = new Semaphore(0);
    final Semaphore logins = new Semaphore(0);

    private final AtomicLong handles = new AtomicLong();

    FakeToken(PrivateKey key) {
        this.key = key;
    }

    static KeyPair newKey(String curve) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec(curve));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public int maxSessions(String label) {
        return maxSessions;
    }

    @Override
    public long openSession(String label) {
        long handle = handles.incrementAndGet();
        sessions.add(handle);
        return handle;
    }

    @Override
    public boolean login(long session, String given) {
        logins.release();
        loginGate.join();
        if (!given.equals(pin)) {
            refusedPins.incrementAndGet();
        }
        return given.equals(pin);
    }

    @Override
    public OptionalLong findPrivateKey(long session, ByteString id) {
        return OptionalLong.of(1);
    }

    @Override
    public ByteString sign(long session, long handle, ByteString digest) {
        CompletableFuture<Boolean> own = gate;
        begun.release();
        own.join();
        if (!sessions.contains(session)) {
            throw new TokenException("the session is closed");
        }
        try {
            Signature ecdsa = Signature.getInstance("NONEwithECDSAinP1363Format", "SunEC");
            ecdsa.initSign(key);
            ecdsa.update(digest.toByteArray());
            return ByteString.copyFrom(ecdsa.sign());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void closeSession(long session) {
        sessions.remove(session);
    }

    @Override
    public boolean reset() {
        sessions.clear();
        handles.set(0);
        return true;
    }
}
