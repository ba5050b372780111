package dev.grapevine.ledger.lifecycle;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.admin.ChannelCondition;
import dev.grapevine.proto.health.HealthFinding;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A condition that holds in a channel.
 *
 * @param detail its cause or its progress
 */
public record ActiveCondition(ChannelId channel, Condition condition, String detail) {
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
                        condition.rule(Operation.READY).refuses(),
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
                        .filter(operation -> condition.rule(operation).refuses())
                        .map(Operation::label)
                        .toList())
                .setNeedsOperator(condition.rule(Operation.READY) == Rule.NO)
                .build();
    }

    @Override
    public String toString() {
        return "channel " + channel + " " + reason();
    }
}
