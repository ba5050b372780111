package dev.grapevine.junit;

import dev.grapevine.devnet.check.Finding;
import java.util.List;
import java.util.Set;

/** Turns each finding of a network into the failure of one test. It is thread-safe. */
final class FindingsGuard {
    private final Set<Finding.Kind> allowed;
    private Set<Finding> seen = Set.of();

    FindingsGuard(List<Finding.Kind> allowed) {
        this.allowed = Set.copyOf(allowed);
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
