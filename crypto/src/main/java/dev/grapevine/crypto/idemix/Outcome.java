package dev.grapevine.crypto.idemix;

import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Whether a check succeeds without {@link Change#STRICT_IDEMIX}, and with it. One computation gives both, so all channels can share a cached result. */
public record Outcome(boolean lenient, boolean strict) {
    public static final Outcome FAILURE = new Outcome(false, false);
    public static final Outcome SUCCESS = new Outcome(true, true);

    /**
     * Checks a challenge. The releases hash the same bytes for it, unless one of the computed points is at infinity.
     *
     * @param holds is told whether to write the points as strict releases do
     */
    static Outcome of(Predicate<Boolean> holds, Point... computed) {
        boolean lenient = holds.test(false);
        return new Outcome(lenient, Stream.of(computed).anyMatch(Point::isInfinity) ? holds.test(true) : lenient);
    }

    public boolean under(FabricRules release) {
        return release.has(Change.STRICT_IDEMIX) ? strict : lenient;
    }

    public boolean dependsOnRelease() {
        return lenient != strict;
    }

    /** Adds a condition of the strict releases. */
    Outcome strictlyIf(boolean condition) {
        return new Outcome(lenient, strict && condition);
    }
}
