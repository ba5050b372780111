package dev.grapevine.cli.dev;

import static dev.grapevine.cli.dev.PageQuery.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.console.Json;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.check.Finding;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.report.ProposalReport;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Lists the findings of the checks and the latest failed proposals, except those that have been cleared. It is thread-safe. */
final class ProblemList {
    private final DevNetwork network;
    private final Set<Finding> clearedFindings = new HashSet<>();
    private List<ProposalReport.Failure> clearedFailures = List.of();

    ProblemList(DevNetwork network) {
        this.network = network;
    }

    synchronized ObjectNode json() throws IOException {
        ObjectNode json = Json.object();
        ArrayNode problems = json.putArray("problems");
        for (Finding finding : network.findingsSoFar()) {
            if (!clearedFindings.contains(finding)) {
                problems.add(entry(finding));
            }
        }
        for (ProposalReport.Failure failure : network.failedProposals()) {
            if (!clearedFailures.contains(failure)) {
                problems.addObject()
                        .put("time", PageText.time(failure.time()))
                        .put("text", failure.line())
                        .put("kind", failure.outcome())
                        .put("call", failure.call())
                        .put("cause", failure.cause());
            }
        }
        return json;
    }

    /** Clears the whole list. A finding returns when another transaction causes it. */
    synchronized ObjectNode clear() throws IOException {
        clearCalls();
        clearedFindings.addAll(network.findingsSoFar());
        return json();
    }

    /** Clears all but the findings about definitions, which do not depend on the ledgers. */
    synchronized void clearCalls() {
        clearedFailures = network.failedProposals();
        clearedFindings.clear();
        network.findingsSoFar().stream()
                .filter(finding -> !finding.transactionId().isEmpty())
                .forEach(clearedFindings::add);
    }

    private ObjectNode entry(Finding finding) throws IOException {
        ObjectNode json = Json.object()
                .put("text", finding.toString())
                .put("kind", finding.kind().name())
                .put("call", (finding.contract() + " " + finding.function()).strip())
                .put("cause", finding.cause());
        return isCommitted(finding) ? json.put("transaction", finding.transactionId()) : json;
    }

    /** A query has a transaction ID too, but is in no block. */
    private boolean isCommitted(Finding finding) throws IOException {
        Layout layout = network.layout();
        String member = layout.members(layout.channel(finding.channel())).get(0).name();
        return !finding.transactionId().isEmpty()
                && await(network.ledger(finding.channel(), member).transaction(finding.transactionId()))
                        .isPresent();
    }
}
