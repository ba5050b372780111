package dev.grapevine.devnet.check;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Prints the first finding of each kind for each function, and stores the latest. It is thread-safe. */
final class Findings {
    /** Clients choose the names of functions, so their number needs a limit. */
    private static final int LIMIT = 1_000;

    /** @param detail the function, or the cause if the finding is about a definition */
    private record Subject(Finding.Kind kind, String contract, String detail) {}

    private final Consumer<String> output;
    private final Map<Subject, Finding> latest = new LinkedHashMap<>();

    Findings(Consumer<String> output) {
        this.output = output;
    }

    synchronized void add(Finding finding) {
        Subject subject = new Subject(
                finding.kind(),
                finding.contract(),
                finding.transactionId().isEmpty() ? finding.channel() + finding.cause() : finding.function());
        Finding earlier = latest.get(subject);
        if (earlier == null) {
            output.accept(finding.toString());
        }
        if (earlier == null || !earlier.transactionId().equals(finding.transactionId())) {
            latest.put(subject, finding);
        }
        if (latest.size() > LIMIT) {
            latest.remove(latest.keySet().iterator().next());
        }
    }

    synchronized void forget(String contract) {
        latest.keySet().removeIf(subject -> subject.contract().equals(contract));
    }

    synchronized List<Finding> all() {
        return List.copyOf(latest.values());
    }
}
