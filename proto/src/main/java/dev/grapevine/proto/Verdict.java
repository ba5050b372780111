package dev.grapevine.proto;

import dev.grapevine.proto.api.PublicApi;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The result of a check, which holds either an accepted value or a {@link Rejection}.
 *
 * @param <T> the type of the accepted value
 */
@PublicApi
public final class Verdict<T> {
    private final @Nullable T value;
    private final @Nullable Rejection rejection;

    private Verdict(@Nullable T value, @Nullable Rejection rejection) {
        this.value = value;
        this.rejection = rejection;
    }

    public static <T> Verdict<T> accepted(T value) {
        return new Verdict<>(value, null);
    }

    public static <T> Verdict<T> rejected(Rejection why) {
        return new Verdict<>(null, why);
    }

    public static <T> Verdict<T> rejected(String reason, String detail) {
        return rejected(new Rejection(reason, detail));
    }

    /** A check that returns a value or throws its rejection. */
    @FunctionalInterface
    public interface Check<T> {
        T run() throws RefusedException;
    }

    /** Runs a check, and returns its value or its rejection. */
    public static <T> Verdict<T> of(Check<T> check) {
        try {
            return accepted(check.run());
        } catch (RefusedException e) {
            return rejected(e.rejection());
        }
    }

    public boolean isAccepted() {
        return rejection == null;
    }

    /**
     * Returns the accepted value.
     *
     * @throws IllegalStateException if the result is a rejection
     */
    public T value() {
        if (value == null) {
            throw new IllegalStateException("rejected: " + rejection);
        }
        return value;
    }

    /** Returns the accepted value, or throws the rejection to an enclosing {@link Check}. */
    public T demand() throws RefusedException {
        if (rejection != null) {
            throw new RefusedException(rejection);
        }
        return value();
    }

    /**
     * Returns the rejection.
     *
     * @throws IllegalStateException if the value was accepted
     */
    public Rejection rejection() {
        if (rejection == null) {
            throw new IllegalStateException("accepted: " + value);
        }
        return rejection;
    }

    /** The value, or nothing if it was rejected. */
    public Optional<T> accepted() {
        return Optional.ofNullable(value);
    }

    /** Adds a location to the description of a rejection. An accepted result is unchanged. */
    public Verdict<T> at(String place) {
        return rejection == null ? this : rejected(rejection.reason(), place + ": " + rejection.detail());
    }

    /** Transforms an accepted value. A rejection is unchanged. */
    public <R> Verdict<R> map(Function<T, R> next) {
        return rejection == null ? accepted(next.apply(value())) : rejected(rejection);
    }

    /** Runs another check on an accepted value. A rejection is unchanged. */
    public <R> Verdict<R> then(Function<T, Verdict<R>> next) {
        return rejection == null ? next.apply(value()) : rejected(rejection);
    }

    @Override
    public String toString() {
        return rejection == null ? "accepted " + value : "rejected " + rejection;
    }
}
