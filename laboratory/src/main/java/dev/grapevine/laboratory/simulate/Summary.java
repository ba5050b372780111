package dev.grapevine.laboratory.simulate;

import com.fasterxml.jackson.databind.JsonNode;
import dev.grapevine.cli.console.Json;
import dev.grapevine.simulation.Distribution;
import dev.grapevine.simulation.run.Outcome;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** An outcome as the command prints it. */
record Summary(Outcome outcome, Duration real) {
    private static final double MILLIS = 1e3;
    private static final double KILO = 1e3;

    JsonNode json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("scenario", outcome.scenario());
        json.put("peers", outcome.peers());
        json.put("seed", outcome.seed());
        json.put("baseline", outcome.baseline() ? "fabric" : "none");
        json.put("blocks", outcome.blocks());
        json.put("last_peer_ms_p50", outcome.lastPeer().p50());
        json.put("last_peer_ms_p99", outcome.lastPeer().p99());
        json.put("last_peer_ms_max", outcome.lastPeer().max());
        json.put("commit_ms", outcome.deliver());
        json.put("amplification", outcome.amplification());
        json.put("amplification_all_bytes", outcome.totalAmplification());
        json.put("fairness", outcome.fairness());
        json.put("bytes_per_s_per_peer", outcome.loaded().bytes());
        json.put("msgs_per_s_per_peer", outcome.loaded().messages());
        json.put("events_per_s_per_peer", outcome.loaded().events());
        json.put("idle_bytes_per_s_per_peer", outcome.idle().bytes());
        json.put("idle_msgs_per_s_per_peer", outcome.idle().messages());
        json.put("idle_events_per_s_per_peer", outcome.idle().events());
        json.put("membership_s", seconds(outcome.joined()));
        json.put("detect_ms", outcome.detection());
        json.put("false_alarms", outcome.falseAlarms());
        json.put("falsely_doubted_peers", outcome.doubted());
        json.put("byzantine_refused", outcome.blamed());
        json.put("recovery_ms", outcome.recovery());
        json.put("violations", outcome.violations());
        json.put("simulated_s", seconds(outcome.simulated()));
        json.put("real_s", seconds(real));
        json.put("trace_hash", outcome.traceHash());
        return Json.of(json);
    }

    private static double seconds(Duration time) {
        return time.toMillis() / MILLIS;
    }

    String text() {
        StringBuilder text = new StringBuilder();
        line(
                text,
                "scenario",
                "%s, %d peers, seed %d%s",
                outcome.scenario(),
                outcome.peers(),
                outcome.seed(),
                outcome.baseline() ? ", all modelled Go peers" : "");
        line(
                text,
                "time",
                "%.1f s simulated in %.1f s; membership was complete after %.1f s",
                seconds(outcome.simulated()),
                seconds(real),
                seconds(outcome.joined()));
        line(text, "blocks", "%d ordered", outcome.blocks());
        line(text, "durable at each peer", "%s", times(outcome.deliver()));
        line(text, "at the last peer", "%s", times(outcome.lastPeer()));
        line(
                text,
                "amplification",
                "%.3f of block bytes, %.3f of all bytes",
                outcome.amplification(),
                outcome.totalAmplification());
        line(text, "each peer sends", "%s; idle %s", rate(outcome.loaded()), rate(outcome.idle()));
        line(text, "fairness", "the busiest peer sends %.2f times the mean", outcome.fairness());
        if (outcome.detection().n() > 0) {
            line(text, "declared dead", "%s", times(outcome.detection()));
        }
        line(text, "false alarms", "%d, about %d peers", outcome.falseAlarms(), outcome.doubted());
        if (outcome.recovery().n() > 0) {
            line(text, "caught up", "%s after the fault", times(outcome.recovery()));
        }
        if (outcome.blamed() > 0) {
            line(text, "Byzantine peers", "refused %d times", outcome.blamed());
        }
        outcome.violations().forEach(violation -> line(text, "VIOLATION", "%s", violation));
        line(text, "trace", "%s", outcome.traceHash());
        return text.toString().stripTrailing();
    }

    private static String rate(Outcome.Rate rate) {
        return String.format(
                Locale.ROOT,
                "%.1f KB/s, %.1f messages/s (%.0f events/s)",
                rate.bytes() / KILO,
                rate.messages(),
                rate.events());
    }

    private static String times(Distribution times) {
        return String.format(
                Locale.ROOT, "p50 %.1f ms, p99 %.1f ms, max %.1f ms", times.p50(), times.p99(), times.max());
    }

    private static void line(StringBuilder text, String what, String format, Object... values) {
        text.append(String.format(Locale.ROOT, "%-22s", what))
                .append(String.format(Locale.ROOT, format, values))
                .append('\n');
    }
}
