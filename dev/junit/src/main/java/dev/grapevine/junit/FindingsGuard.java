package dev.grapevine.junit;

import dev.grapevine.devnet.check.Finding;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Turns each finding of a network into the failure of one test. It is thread-safe. */
final class FindingsGuard {
    private final Set<Finding.Kind> allowed;
    private Set<Finding> seen = Set.of();

    FindingsGuard(List<Finding.Kind> allowed) {
        this.allowed = new HashSet<>(allowed);
        // A suite that accepts one order of a write and a rich query has accepted the risk of both.
        if (allowed.contains(Finding.Kind.WRITE_AFTER_RICH_QUERY)) {
            this.allowed.add(Finding.Kind.WRITE_BEFORE_RICH_QUERY);
        }
    }

    /** Fails if there are findings that the previous call did not get. */
    synchronized void check(List<Finding> findings) {
        List<String> lines = findings.stream()
                .filter(finding -> !seen.contains(finding) && !allowed.contains(finding.kind()))
                .map(Finding::toString)
                .toList();
        seen = Set.copyOf(findings);
        if (!lines.isEmpty()) {
            throw new AssertionError("The network has found bugs in a contract:\n" + String.join("\n", lines));
        }
    }
}
