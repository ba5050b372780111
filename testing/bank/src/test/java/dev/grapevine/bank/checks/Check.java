package dev.grapevine.bank.checks;

import java.util.stream.Stream;

/**
 * A rule that must hold whatever faults are injected. Checks run after every round of faults, so the journal may be incomplete: a check skips
 * observations about blocks that the chain does not have yet.
 */
public interface Check {
    /** Describes each observation that breaks the rule. */
    Stream<String> violations(Journal journal, Chain chain);
}
