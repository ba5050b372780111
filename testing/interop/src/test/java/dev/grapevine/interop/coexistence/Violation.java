package dev.grapevine.interop.coexistence;

/** A check has failed. Any other exception is a failure of the lab. */
final class Violation extends RuntimeException {
    final Outcome.Ending ending;

    Violation(Outcome.Ending ending, String detail) {
        super(detail);
        this.ending = ending;
    }
}
