package dev.grapevine.node.health;

import static dev.grapevine.proto.metrics.ProcessMetrics.NODE_FINDING;

import com.google.common.collect.Sets;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Severity;
import dev.grapevine.proto.time.Scheduler;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Renders a node's findings as log lines and as a metric. On the loop only. */
public final class FindingPublisher {
    private static final Logger LOG = LoggerFactory.getLogger(FindingPublisher.class);

    /** A lasting finding is logged again after this time, since its first line may have been rotated away. */
    private static final Duration REMINDER = Duration.ofDays(1);

    /** The most lines about one finding between two reminders. */
    private static final int MOST_CAUSES = 20;

    /** Heights, times and ports change all the time, and make no new cause. */
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private record Subject(String name, String component) {}

    private record Series(String name, Severity severity, String channel) {}

    private record Logged(long since, Set<String> causes) {}

    private final Scheduler clock;
    private final Meters meters;
    private Map<Subject, Logged> logged = Map.of();
    private Set<Series> raised = Set.of();

    public FindingPublisher(Scheduler clock, Meters meters) {
        this.clock = clock;
        this.meters = meters;
    }

    /** Takes the complete present list. */
    public void publish(List<HealthFinding> findings) {
        Map<Subject, Logged> now = new LinkedHashMap<>();
        for (HealthFinding finding : findings) {
            log(finding, now.computeIfAbsent(new Subject(finding.name(), finding.component()), this::recentLines));
        }
        logged.keySet().stream()
                .filter(subject -> !now.containsKey(subject))
                .forEach(subject ->
                        LOG.info("Finding cleared: name={} component='{}'", subject.name(), subject.component()));
        logged = now;
        measure(findings);
    }

    private Logged recentLines(Subject subject) {
        Logged before = logged.get(subject);
        return before != null && clock.nanoTime() - before.since() < REMINDER.toNanos()
                ? before
                : new Logged(clock.nanoTime(), new HashSet<>());
    }

    private static void log(HealthFinding finding, Logged lines) {
        if (lines.causes().size() < MOST_CAUSES
                && lines.causes().add(NUMBER.matcher(finding.reason()).replaceAll(""))) {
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
    }

    private void measure(List<HealthFinding> findings) {
        Set<Series> now = findings.stream()
                .map(finding -> new Series(finding.name(), finding.severity(), finding.channel()))
                .collect(Collectors.toSet());
        for (Series series : Sets.symmetricDifference(raised, now)) {
            NODE_FINDING
                    .in(meters, series.name(), series.severity().label(), series.channel())
                    .set(now.contains(series) ? 1 : 0);
        }
        raised = now;
    }

    /** Resets the metric, which may outlast this node. */
    public void close() {
        measure(List.of());
    }
}
