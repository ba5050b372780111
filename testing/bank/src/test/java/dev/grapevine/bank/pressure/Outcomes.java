package dev.grapevine.bank.pressure;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hyperledger.fabric.client.GatewayException;

/** Counts how calls have ended. A call must get the right answer, or a refusal that names a limit. This class is safe from any thread. */
final class Outcomes {
    private static final Pattern LIMIT = Pattern.compile(String.join(
            "|",
            "exceeding concurrency limit",
            "too many transactions in flight",
            "memory quota",
            "request-timeout",
            "peer\\.limits\\.incompleteRequestBytes",
            "disk quota of",
            "served_requests",
            "gateway_responses",
            "bytes allowed for",
            "no memory left for an arriving message",
            "too many long queries",
            "the query is longer than",
            "has not found a page within",
            "chaincode\\.executetimeout",
            "peer\\.gateway\\.\\w+Timeout"));

    private static final int LONGEST_MESSAGE = 400;
    private static final int REPORTED_VIOLATIONS = 10;

    private final Map<String, Integer> answers = new TreeMap<>();
    private final Map<String, Integer> refusals = new TreeMap<>();
    private final Map<String, Integer> violations = new TreeMap<>();

    synchronized void answered(String kind) {
        answers.merge(kind, 1, Integer::sum);
    }

    synchronized void wrong(String kind, String what) {
        violations.merge(kind + ": " + what.substring(0, Math.min(what.length(), LONGEST_MESSAGE)), 1, Integer::sum);
    }

    synchronized void failed(String kind, Exception failure) {
        String message = failure.toString();
        if (failure instanceof GatewayException gateway) {
            message += gateway.getDetails().stream()
                    .map(detail -> "; " + detail.getMessage())
                    .collect(Collectors.joining());
        }
        Matcher limit = LIMIT.matcher(message);
        if (limit.find()) {
            refusals.merge(limit.group(), 1, Integer::sum);
        } else {
            wrong(kind, "the failure names no limit: " + message);
        }
    }

    synchronized List<String> violations() {
        return violations.entrySet().stream()
                .limit(REPORTED_VIOLATIONS)
                .map(violation -> violation.getKey() + " (" + violation.getValue() + " times)")
                .toList();
    }

    @Override
    public synchronized String toString() {
        return "right answers " + answers + ", refusals " + refusals;
    }
}
