package dev.grapevine.node.operations;

import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import dev.grapevine.proto.health.HealthFinding;
import java.util.List;
import java.util.function.Predicate;

/**
 * A problem that a health check has found.
 *
 * @param component the affected part, such as {@code channel lab}
 * @param reason a description of the problem
 * @param remedy a sentence that says how to fix it
 */
@PublicApi
public record FailedCheck(String component, String reason, String remedy) {
    /** Returns the checks for those findings that fail a probe. */
    @Internal
    public static List<FailedCheck> among(List<HealthFinding> findings, Predicate<HealthFinding> fails) {
        return findings.stream()
                .filter(fails)
                .map(finding -> new FailedCheck(finding.component(), finding.reason(), finding.remedy()))
                .toList();
    }
}
