package dev.grapevine.proto;

import dev.grapevine.proto.api.PublicApi;

/** Carries a rejection out of nested checks to {@link Verdict#of}, which turns it into a result. */
@PublicApi
public final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Rejection rejection;

    public RefusedException(Rejection rejection) {
        super(rejection.toString(), null, false, false);
        this.rejection = rejection;
    }

    public RefusedException(String reason, String detail) {
        this(new Rejection(reason, detail));
    }

    public Rejection rejection() {
        return rejection;
    }

    /** Refuses unless a condition holds. */
    public static void require(boolean condition, String reason, String detail) throws RefusedException {
        if (!condition) {
            throw new RefusedException(reason, detail);
        }
    }
}
