package dev.grapevine.ledger.lifecycle;

import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.admin.ChannelCondition;
import dev.grapevine.proto.api.OperationRefusedException;
import dev.grapevine.proto.health.HealthFinding;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A condition that holds in a channel.
 *
 * @param detail its cause or its progress
 * @param isAccepted whether the administrator has accepted it
 */
public record ActiveCondition(ChannelId channel, Condition condition, String detail, boolean isAccepted) {
    /** The condition's rule, which is never {@link Rule#IF_ACCEPTED} once the condition is accepted. */
    public Rule rule(Operation operation) {
        Rule rule = condition.rule(operation);
        return rule == Rule.IF_ACCEPTED && isAccepted ? Rule.YES : rule;
    }

    /**
     * The error for an operation that this condition prevents. Clients get no remedy, because only the operator could follow it.
     *
     * @return a {@link NoStateException} for a read, or if the channel has no current state
     */
    public OperationRefusedException refusal(Operation operation) {
        String message = this + ". " + operation.refusal() + (operation.isRead() ? "" : ". " + condition.remedy());
        return operation.isRead() || rule(Operation.ENDORSE).refuses()
                ? new NoStateException(message)
                : new OperationRefusedException(message);
    }

    /** The words that follow "channel NAME" in a message. */
    public String reason() {
        return condition.phrase() + ": " + detail;
    }

    public Optional<HealthFinding> toFinding() {
        return condition
                .severity()
                .map(severity -> new HealthFinding(
                        condition.label(),
                        severity,
                        rule(Operation.READY).refuses(),
                        channel.name(),
                        "channel " + channel,
                        reason(),
                        condition.remedy()));
    }

    /** The form in which administrators and applications get it. */
    public ChannelCondition toMessage() {
        return ChannelCondition.newBuilder()
                .setName(condition.label())
                .setReason(reason())
                .setRemedy(condition.remedy())
                .addAllRefusedOperations(Stream.of(Operation.values())
                        .filter(operation -> rule(operation).refuses())
                        .map(Operation::label)
                        .toList())
                .setNeedsOperator(condition.needsOperator())
                .build();
    }

    @Override
    public String toString() {
        return "channel " + channel + " " + reason();
    }
}
