package dev.grapevine.node.operations;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Says whether a check finds anything wrong, in the form of Fabric's {@code /healthz}. */
record HealthPage(HealthCheck check) implements Page {
    private static final long PATIENCE_SECONDS = 10;

    @Override
    public Reply answer(String method, byte[] body) {
        List<FailedCheck> failures = failures();
        JsonObject health = json -> {
            json.writeStringField("status", failures.isEmpty() ? "OK" : "Service Unavailable");
            json.writeStringField("time", Instant.now().toString());
            if (!failures.isEmpty()) {
                JsonObject.writeArray(json, "failed_checks", failures.stream().map(HealthPage::failure));
            }
        };
        return Reply.json(failures.isEmpty() ? 200 : 503, health.text());
    }

    private List<FailedCheck> failures() {
        try {
            return check.run().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            return List.of(new FailedCheck(
                    "health",
                    "the check itself failed: " + e.getCause(),
                    "Check the log for the cause, and restart the node if this persists."));
        }
    }

    private static JsonObject failure(FailedCheck failure) {
        return json -> {
            json.writeStringField("component", failure.component());
            json.writeStringField("reason", failure.reason() + ". " + failure.remedy());
        };
    }
}
