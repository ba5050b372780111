package dev.grapevine.interop.differential;

import dev.grapevine.base.Printable;

/** A fact on which the peers disagree. A value is empty if that peer lacks the fact. */
record Difference(Fact fact, String reference, String subject) {
    /** Returns whether the subject only lacks something, as opposed to serving something wrong. */
    boolean isLoss() {
        return subject.isEmpty() || subject.equals(View.UNAVAILABLE);
    }

    @Override
    public String toString() {
        return "%s: the reference has '%s', and the subject '%s'"
                .formatted(fact, Printable.of(reference), Printable.of(subject));
    }
}
