package dev.grapevine.interop.application;

import java.util.List;

/** An error of a client library, in words that are the same for all of them. */
public final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String step;
    private final String code;
    private final List<String> details;

    /**
     * An error.
     *
     * @param step where it happened: {@code evaluate}, {@code endorse}, {@code submit}, {@code status}, or {@code commit} if the
     *     transaction is in a block, but not valid
     * @param code name of the gRPC status; of the validation code with {@code commit}
     * @param details what other nodes said, each as {@code address mspId message}
     */
    Refusal(String step, String code, String message, List<String> details) {
        super(step + ": " + code + ": " + message + " " + details);
        this.step = step;
        this.code = code;
        this.details = details;
    }

    public String step() {
        return step;
    }

    public String code() {
        return code;
    }

    public List<String> details() {
        return details;
    }
}
