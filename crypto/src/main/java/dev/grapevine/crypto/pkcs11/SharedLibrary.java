package dev.grapevine.crypto.pkcs11;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Supplier;

/**
 * Makes it safe to reset a library that all tokens and threads of the process share. PKCS#11 forbids {@code C_Finalize} during another call, and
 * afterwards the library hands out the same session handles again. Callers therefore get numbers that are never reused.
 */
final class SharedLibrary implements Cryptoki {
    private static final Map<String, SharedLibrary> LOADED = new ConcurrentHashMap<>();

    /** A reset closes the sessions of the library's other tokens too, and may connect to the HSM again. */
    private static final long RESET_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** New calls wait while a reset waits, so a call that hangs must not delay them for long. */
    private static final long RESET_WAIT_MILLIS = 250;

    private final Cryptoki library;
    private final ReadWriteLock calls = new ReentrantReadWriteLock();
    private final Map<Long, Long> handles = new ConcurrentHashMap<>();
    private final AtomicLong lastSession = new AtomicLong();
    private final AtomicLong lastReset = new AtomicLong(System.nanoTime() - RESET_INTERVAL_NANOS);

    SharedLibrary(Cryptoki library) {
        this.library = library;
    }

    /** Returns this process's only instance for a library. */
    static SharedLibrary at(String path) {
        return LOADED.computeIfAbsent(realPath(path), absent -> new SharedLibrary(new NativeCryptoki(path)));
    }

    private static String realPath(String path) {
        try {
            return Path.of(path).toRealPath().toString();
        } catch (IOException | InvalidPathException e) {
            // The system's loader may still find it, and reports the error if it does not.
            return path;
        }
    }

    @Override
    public <T> T withoutReset(Supplier<T> function) {
        calls.readLock().lock();
        try {
            return function.get();
        } finally {
            calls.readLock().unlock();
        }
    }

    private long handle(long session) {
        Long handle = handles.get(session);
        if (handle == null) {
            throw new TokenException("the session was closed when the PKCS#11 library was initialised again");
        }
        return handle;
    }

    @Override
    public long openSession(String label) {
        return withoutReset(() -> {
            long session = lastSession.incrementAndGet();
            handles.put(session, library.openSession(label));
            return session;
        });
    }

    @Override
    public int maxSessions(String label) {
        return withoutReset(() -> library.maxSessions(label));
    }

    @Override
    public boolean login(long session, String pin) {
        return withoutReset(() -> library.login(handle(session), pin));
    }

    @Override
    public OptionalLong findPrivateKey(long session, ByteString id) {
        return withoutReset(() -> library.findPrivateKey(handle(session), id));
    }

    @Override
    public ByteString sign(long session, long key, ByteString digest) {
        return withoutReset(() -> library.sign(handle(session), key, digest));
    }

    @Override
    public void closeSession(long session) {
        calls.readLock().lock();
        try {
            Long handle = handles.remove(session);
            if (handle != null) {
                library.closeSession(handle);
            }
        } finally {
            calls.readLock().unlock();
        }
    }

    /** Does nothing if a reset was tried a moment ago, or if another call does not return. */
    @Override
    public boolean reset() {
        long now = System.nanoTime();
        long previous = lastReset.get();
        if (now - previous < RESET_INTERVAL_NANOS || !lastReset.compareAndSet(previous, now) || !excludeCalls()) {
            return false;
        }
        try {
            boolean done = library.reset();
            if (done) {
                handles.clear();
            }
            return done;
        } finally {
            calls.writeLock().unlock();
        }
    }

    private boolean excludeCalls() {
        try {
            return calls.writeLock().tryLock(RESET_WAIT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
