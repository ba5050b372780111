package dev.grapevine.node.operations;

import dev.grapevine.proto.health.HealthFinding;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Says whether a check finds anything wrong, in the form of Fabric's {@code /healthz}. */
record HealthPage(Supplier<CompletableFuture<Result>> check) implements Page {
    private static final long PATIENCE_SECONDS = 10;

    record Result(List<FailedCheck> failures, List<HealthFinding> findings) {
        Result(List<FailedCheck> failures) {
            this(failures, List.of());
        }

        static Result ofReadiness(List<HealthFinding> findings) {
            return new Result(FailedCheck.among(findings, HealthFinding::unready), findings);
        }
    }

    @Override
    public Reply answer(String method, byte[] body) {
        Result result = result();
        List<FailedCheck> failures = result.failures();
        JsonObject health = json -> {
            json.writeStringField("status", failures.isEmpty() ? "OK" : "Service Unavailable");
            json.writeStringField("time", Instant.now().toString());
            if (!failures.isEmpty()) {
                JsonObject.writeArray(json, "failed_checks", failures.stream().map(HealthPage::failure));
            }
            if (!result.findings().isEmpty()) {
                JsonObject.writeArray(
                        json, "findings", result.findings().stream().map(HealthPage::finding));
            }
        };
        return Reply.json(failures.isEmpty() ? 200 : 503, health.text());
    }

    private Result result() {
        try {
            return check.get().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            return new Result(List.of(new FailedCheck(
                    "health",
                    "the check itself failed: " + e.getCause(),
                    "Check the log for the cause, and restart the node if this persists.")));
        }
    }

    /** Probes need no client certificate, so the reasons, which name clients and collections, are left out. */
    private static JsonObject finding(HealthFinding finding) {
        return json -> {
            json.writeStringField("name", finding.name());
            json.writeStringField("severity", finding.severity().label());
            json.writeStringField("channel", finding.channel());
        };
    }

    private static JsonObject failure(FailedCheck failure) {
        return json -> {
            json.writeStringField("component", failure.component());
            json.writeStringField("reason", failure.reason() + ". " + failure.remedy());
        };
    }
}
