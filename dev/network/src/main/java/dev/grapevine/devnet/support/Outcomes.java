package dev.grapevine.devnet.support;

import dev.grapevine.base.Printable;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;

/** Waits for results, and turns their failures into an {@link IOException}. No thread of a peer may wait here. */
public final class Outcomes {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(5);

    private Outcomes() {}

    /** A condition that no event announces. */
    @FunctionalInterface
    public interface Condition {
        boolean holds() throws IOException;
    }

    /**
     * Waits for a result, with a timeout.
     *
     * @param subject completes the sentence "timed out waiting for"
     */
    public static <T> T await(CompletableFuture<T> result, String subject) throws IOException {
        try {
            return awaitUnlimited(result.copy().orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS));
        } catch (IOException e) {
            throw e.getCause() instanceof TimeoutException ? timeout(subject) : e;
        }
    }

    /** Waits without a timeout, as for a build that downloads its dependencies. */
    public static <T> T awaitUnlimited(Future<T> result) throws IOException {
        try {
            return result.get();
        } catch (InterruptedException e) {
            throw interruption();
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() instanceof UncheckedIOException wrapper ? wrapper.getCause() : e.getCause();
            throw new IOException(Printable.reason(Objects.requireNonNull(cause)), cause);
        }
    }

    public static void await(Condition condition, String subject) throws IOException {
        if (!holdsWithin(TIMEOUT, condition)) {
            throw timeout(subject);
        }
    }

    public static boolean holdsWithin(Duration limit, Condition condition) throws IOException {
        long end = System.nanoTime() + limit.toNanos();
        while (!condition.holds()) {
            if (System.nanoTime() - end >= 0) {
                return false;
            }
            pause(POLL);
        }
        return true;
    }

    public static void pause(Duration time) throws InterruptedIOException {
        LockSupport.parkNanos(time.toNanos());
        if (Thread.interrupted()) {
            throw interruption();
        }
    }

    /** The exception replaces the thread's interrupt flag, which would cut short the cleanup that follows. */
    private static InterruptedIOException interruption() {
        return new InterruptedIOException("the operation was interrupted");
    }

    private static IOException timeout(String subject) {
        return new IOException("timed out after " + TIMEOUT.toSeconds() + " s waiting for " + subject);
    }

    /**
     * Returns the value of an accepted result.
     *
     * @param otherwise begins the message of the failure
     */
    public static <T> T accepted(Verdict<T> verdict, String otherwise) throws IOException {
        if (!verdict.isAccepted()) {
            throw new IOException(otherwise + ": " + verdict.rejection().detail());
        }
        return verdict.value();
    }
}
