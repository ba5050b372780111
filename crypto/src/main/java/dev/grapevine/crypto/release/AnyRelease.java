package dev.grapevine.crypto.release;

import dev.grapevine.proto.Verdict;
import java.util.List;
import java.util.function.Function;

/** Reads what a ledger has stored already, which some release has therefore accepted. */
public final class AnyRelease {
    private AnyRelease() {}

    /** Returns the result under the preferred rules, or under the newest rules that accept what the preferred ones refuse. */
    public static <T> Verdict<T> read(FabricRules preferred, Function<FabricRules, Verdict<T>> reader) {
        Verdict<T> wanted = reader.apply(preferred);
        return wanted.isAccepted()
                ? wanted
                : List.of(FabricRules.values()).reversed().stream()
                        .filter(rules -> rules != preferred)
                        .map(reader)
                        .filter(Verdict::isAccepted)
                        .findFirst()
                        .orElse(wanted);
    }
}
