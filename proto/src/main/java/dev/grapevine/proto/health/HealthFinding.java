package dev.grapevine.proto.health;

import dev.grapevine.proto.admin.ReportedFinding;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.util.stream.Stream;

/**
 * Something that is wrong or unfinished on a node.
 *
 * @param name the constant name under which the manual lists it, such as {@code ordering_unavailable}
 * @param unready whether it fails the readiness check
 * @param channel the affected channel; empty if the finding concerns the whole node
 * @param component the affected part, such as {@code channel lab}
 * @param reason the words that follow the component in a sentence, with the cause
 * @param remedy whole sentences that say what to do
 */
@PublicApi
public record HealthFinding(
        String name,
        Severity severity,
        boolean unready,
        String channel,
        String component,
        String reason,
        String remedy) {
    /** Returns the component and the reason as one clause. */
    public String text() {
        return component + " " + reason;
    }

    /** Returns a copy that leaves the node in service. */
    @Internal
    public HealthFinding tolerated(Severity now) {
        return new HealthFinding(name, now, false, channel, component, reason, remedy);
    }

    @Internal
    public HealthFinding withRemedy(String other) {
        return new HealthFinding(name, severity, unready, channel, component, reason, other);
    }

    @Internal
    public ReportedFinding toMessage() {
        return ReportedFinding.newBuilder()
                .setName(name)
                .setSeverity(severity.label())
                .setUnready(unready)
                .setChannel(channel)
                .setComponent(component)
                .setReason(reason)
                .setRemedy(remedy)
                .build();
    }

    /** Reads another node's finding. A severity of a later release counts as an error. */
    @Internal
    public static HealthFinding of(ReportedFinding message) {
        Severity severity = Stream.of(Severity.values())
                .filter(known -> known.label().equals(message.getSeverity()))
                .findFirst()
                .orElse(Severity.ERROR);
        return new HealthFinding(
                message.getName(),
                severity,
                message.getUnready(),
                message.getChannel(),
                message.getComponent(),
                message.getReason(),
                message.getRemedy());
    }
}
