package dev.grapevine.node.health;

import static dev.grapevine.proto.metrics.ProcessMetrics.NODE_FINDING;
import static dev.grapevine.proto.metrics.ProcessMetrics.NODE_READY;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Severity;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Renders a node's findings as log lines and as metrics. On the loop only. */
public final class FindingPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(FindingPublisher.class);

    /** A lasting finding is logged again after this time, since its first line may have been rotated away. */
    private static final Duration REMINDER = Duration.ofDays(1);

    /** Others can make a finding change or return at will, so it gets only a few lines in this time. */
    private static final Duration WINDOW = Duration.ofMinutes(5);

    private static final int MOST_LINES = 10;

    /** Heights, times and ports change all the time, and make no new cause. */
    private static final Pattern NUMBER = Pattern.compile("(?<![\\w.])\\d+(?![\\w.])");

    /** The loop publishes every second, and the readiness probe waits two more for it. After that, it is stuck and the node is not ready. */
    private static final Duration VALIDITY = Duration.ofSeconds(3);

    private record Subject(String name, String component) {}

    private record Series(String name, Severity severity, String channel) {}

    private static final class Logged {
        /** The causes that have been logged since the finding was raised, with their times. */
        final Map<String, Long> causes = new HashMap<>();

        final Deque<Long> recentLines = new ArrayDeque<>();
        boolean isOpen;
    }

    private final Scheduler clock;
    private final Meters meters;
    private final Map<Subject, Logged> logged = new HashMap<>();
    /** A cleared finding is reset through its gauge, because a lookup would bring back the series of a channel that the peer has left. */
    private Map<Series, Meters.Gauge> raised = Map.of();

    public FindingPublisher(Scheduler clock, Meters meters) {
        this.clock = clock;
        this.meters = meters;
    }

    /** Takes the complete present list. */
    public void publish(List<HealthFinding> findings) {
        Map<Subject, List<HealthFinding>> present = findings.stream()
                .collect(Collectors.groupingBy(finding -> new Subject(finding.name(), finding.component())));
        present.keySet().forEach(subject -> logged.computeIfAbsent(subject, first -> new Logged()));
        logged.forEach((subject, lines) -> log(subject, present.getOrDefault(subject, List.of()), lines));
        logged.values().removeIf(lines -> !lines.isOpen && lines.recentLines.isEmpty());
        measure(findings);
        boolean isReady = findings.stream().noneMatch(HealthFinding::unready);
        long expiry = clock.nanoTime() + VALIDITY.toNanos();
        NODE_READY.in(meters).follow(() -> isReady && clock.nanoTime() - expiry < 0 ? 1 : 0);
    }

    private void log(Subject subject, List<HealthFinding> findings, Logged lines) {
        long now = clock.nanoTime();
        lines.recentLines.removeIf(time -> now - time >= WINDOW.toNanos());
        lines.causes.values().removeIf(time -> now - time >= REMINDER.toNanos());
        if (findings.isEmpty() && lines.isOpen) {
            LOG.info("Finding cleared: name={} component='{}'", subject.name(), subject.component());
            lines.causes.clear();
            lines.isOpen = false;
        }
        for (HealthFinding finding : findings) {
            if (lines.recentLines.size() < MOST_LINES
                    && lines.causes.putIfAbsent(NUMBER.matcher(finding.reason()).replaceAll(""), now) == null) {
                lines.recentLines.add(now);
                lines.isOpen = true;
                logRaised(finding);
            }
        }
    }

    private static void logRaised(HealthFinding finding) {
        Level level = switch (finding.severity()) {
            case NOTE -> Level.INFO;
            case WARNING, ERROR -> Level.WARN;
            case CRITICAL -> Level.ERROR;
        };
        LOG.atLevel(level)
                .log(
                        "Finding raised: name={} severity={}: {}. {}",
                        finding.name(),
                        finding.severity().label(),
                        finding.text(),
                        finding.remedy());
    }

    private void measure(List<HealthFinding> findings) {
        Map<Series, Meters.Gauge> now = new HashMap<>();
        for (HealthFinding finding : findings) {
            Meters.Gauge gauge =
                    NODE_FINDING.in(meters, finding.name(), finding.severity().label(), finding.channel());
            gauge.set(1);
            now.put(new Series(finding.name(), finding.severity(), finding.channel()), gauge);
        }
        raised.forEach((series, gauge) -> {
            if (!now.containsKey(series)) {
                gauge.set(0);
            }
        });
        raised = now;
    }

    /** Resets the metrics, which may outlast this node. */
    public void close() {
        measure(List.of());
        NODE_READY.in(meters).set(0);
    }
}
