package dev.grapevine.laboratory.bench.rig;

import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** The outcomes of the turns that ended in some period. It is thread-safe. */
public final class Tally {
    /** The cause of a turn that the gateway has refused at its first call. */
    private static final String REFUSAL = "Endorse: " + Status.Code.RESOURCE_EXHAUSTED;

    private final List<Long> successes = new ArrayList<>();
    private final List<Long> failures = new ArrayList<>();
    private final List<Long> refusals = new ArrayList<>();
    private final Map<String, Integer> causes = new TreeMap<>();

    private final long began = System.nanoTime();

    /** The longest delay in milliseconds, by the second in which its turn began. */
    private final Map<Long, Long> slowest = new TreeMap<>();

    private String firstFailure = "";

    /** Describes a failed call. Failures are counted by the first line, because the rest may name a transaction. */
    public static String cause(String method, Status status) {
        return method + ": " + status.getCode() + "\n" + status.getDescription();
    }

    public synchronized void succeeded(long nanos) {
        successes.add(nanos);
        slowest.merge(
                TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - nanos - began),
                TimeUnit.NANOSECONDS.toMillis(nanos),
                Math::max);
    }

    public synchronized void failed(long nanos, String cause) {
        if (failures.isEmpty()) {
            firstFailure = cause.replace("\n", ": ");
        }
        failures.add(nanos);
        if (cause.startsWith(REFUSAL)) {
            refusals.add(nanos);
        }
        causes.merge(cause.lines().findFirst().orElse(""), 1, Integer::sum);
    }

    public synchronized int failures() {
        return failures.size();
    }

    public synchronized String firstFailure() {
        return firstFailure;
    }

    public synchronized int successes() {
        return successes.size();
    }

    /** Returns the p99 in milliseconds without the given number of first successes, or nothing if there are no others. */
    public synchronized OptionalDouble p99After(int skipped) {
        return percentile(successes.subList(skipped, successes.size()), 99);
    }

    /** Returns the median of the successes in milliseconds. */
    public synchronized OptionalDouble median() {
        return percentile(successes, 50);
    }

    public synchronized Map<String, Object> figures(Duration period) {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("per_s", successes.size() * 1e9 / period.toNanos());
        median().ifPresent(millis -> figures.put("p50_ms", millis));
        percentile(successes, 99).ifPresent(millis -> figures.put("p99_ms", millis));
        figures.put("slowest_ms_by_second", new TreeMap<>(slowest));
        figures.putAll(failureFigures());
        return figures;
    }

    /** A rate counts only if no call has failed. */
    public synchronized Map<String, Object> failureFigures() {
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("counts", failures.isEmpty());
        figures.put("failed", failures.size());
        if (!failures.isEmpty()) {
            figures.put("first_failure", firstFailure);
        }
        percentile(failures, 99).ifPresent(millis -> figures.put("failure_p99_ms", millis));
        percentile(refusals, 99).ifPresent(millis -> figures.put("refusal_p99_ms", millis));
        figures.put("causes", new TreeMap<>(causes));
        return figures;
    }

    private static OptionalDouble percentile(List<Long> nanos, int percent) {
        return nanos.isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(new Delays(nanos.stream().mapToLong(Long::longValue)).percentileMillis(percent));
    }
}
