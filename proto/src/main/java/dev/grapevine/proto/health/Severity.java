package dev.grapevine.proto.health;

import dev.grapevine.proto.api.PublicApi;
import java.util.Locale;

/** How much a {@link HealthFinding} matters, in ascending order. */
@PublicApi
public enum Severity {
    /** The finding ends by itself, or may be intended. */
    NOTE,
    /** The node does its work, but an operator should look. */
    WARNING,
    /** Some work fails. The node stays in service, because other nodes are likely to have the same finding. */
    ERROR,
    /** The node is unfit for service, and fails its health check. */
    CRITICAL;

    /** Returns the name in metrics and reports. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    public boolean isAtLeast(Severity other) {
        return compareTo(other) >= 0;
    }
}
