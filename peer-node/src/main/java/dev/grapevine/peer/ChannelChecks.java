package dev.grapevine.peer;

import dev.grapevine.ledger.lifecycle.ActiveCondition;
import dev.grapevine.ledger.lifecycle.ChannelLifecycles;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Operation;
import dev.grapevine.ledger.lifecycle.Rule;
import dev.grapevine.node.operations.FailedCheck;
import java.util.List;
import java.util.function.Predicate;

/**
 * Turns the conditions of a peer's channels into failed checks. No method blocks.
 *
 * @param ignored the channels that the peer only replicates
 */
record ChannelChecks(ChannelLifecycles lifecycles, List<String> ignored) {
    /** The conditions that need an operator. A channel that is only replicated need not be validated. */
    List<FailedCheck> health() {
        return failing(active ->
                rule(active) == Rule.NO && !(active.condition() == Condition.VALIDATION_STOPPED && isIgnored(active)));
    }

    /** The conditions that keep clients away. A rollback blocks the proposals of all channels, so it is never ignored. */
    List<FailedCheck> readiness() {
        return failing(active ->
                rule(active).refuses() && (active.condition() == Condition.ROLLED_BACK || !isIgnored(active)));
    }

    /** The conditions that end by themselves. */
    List<FailedCheck> passing() {
        return failing(active -> rule(active) == Rule.LATER);
    }

    private boolean isIgnored(ActiveCondition active) {
        return ignored.contains(active.channel().name());
    }

    private static Rule rule(ActiveCondition active) {
        return active.condition().rule(Operation.READY);
    }

    private List<FailedCheck> failing(Predicate<ActiveCondition> fails) {
        return lifecycles.conditions().stream()
                .filter(fails)
                .map(active -> new FailedCheck(
                        "channel " + active.channel(),
                        active.reason(),
                        active.condition().remedy()))
                .toList();
    }
}
