package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records the course of one event, and relates the clients' calls to it. */
final class Trial {
    private static final double NANOS_PER_SECOND = 1e9;

    private final LongSupplier clock;
    private final Instant created;
    private final long createdNanos;
    private final NavigableMap<Long, String> victims = new TreeMap<>();
    private final Map<String, Object> notes = new LinkedHashMap<>();
    private long start;
    private long end;
    private boolean ended;

    Trial(LongSupplier clock, Instant now) {
        this.clock = clock;
        this.created = now;
        this.createdNanos = clock.getAsLong();
    }

    /** Runs a fault, which has ended when the action returns. */
    void run(Runnable fault) {
        start = clock.getAsLong();
        fault.run();
        end();
    }

    /** Marks the fault's end, for an action that goes on to watch the recovery. */
    void end() {
        if (!ended) {
            ended = true;
            end = clock.getAsLong();
        }
    }

    /** Makes a peer the faulty one, until another takes its place. */
    void strike(String peer) {
        victims.put(clock.getAsLong(), peer);
    }

    /** Adds a figure to the report. */
    void note(String key, Object value) {
        notes.put(key, value);
    }

    /** Refuses to measure a fault that has not happened, because it would look like a perfect result. */
    static void requireEffect(boolean effective, String otherwise) {
        if (!effective) {
            throw new CommandFailure(otherwise + ", so the fault did not take effect");
        }
    }

    Map<String, Object> figures(List<Call> calls) {
        List<Call> failed = calls.stream().filter(Call::failed).toList();
        long atFaulty = failed.stream().filter(this::wasAtFaultyPeer).count();
        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("calls", calls.size());
        figures.put("failed", failed.size());
        figures.put("failed_at_faulty_peer", atFaulty);
        figures.put("failed_elsewhere", failed.size() - atFaulty);
        figures.put(
                "failed_private",
                failed.stream()
                        .filter(call -> call.function().equals(LoadChaincode.PRIVATE))
                        .count());
        longest(calls.stream()).ifPresent(delay -> figures.put("longest_delay_s", seconds(delay)));
        longest(calls.stream().filter(call -> call.start() >= end))
                .ifPresent(delay -> figures.put("longest_delay_after_end_s", seconds(delay)));
        failed.stream()
                .mapToLong(Call::end)
                .max()
                .ifPresent(last -> figures.put("last_failure_after_end_s", seconds(last - end)));
        figures.put("fault_s", seconds(end - start));
        figures.put("faulty_peers", victims.values().stream().distinct().toList());
        figures.putAll(notes);
        figures.put(
                "causes",
                failed.stream().collect(Collectors.groupingBy(Call::cause, TreeMap::new, Collectors.counting())));
        return figures;
    }

    private boolean wasAtFaultyPeer(Call call) {
        long from = Objects.requireNonNullElse(victims.floorKey(call.start()), call.start());
        return victims.subMap(from, true, call.end(), true).containsValue(call.peer());
    }

    private static OptionalLong longest(Stream<Call> calls) {
        return calls.filter(call -> !call.failed())
                .mapToLong(call -> call.end() - call.start())
                .max();
    }

    static double seconds(long nanos) {
        return nanos / NANOS_PER_SECOND;
    }

    /** Returns a line for each call and each step of the fault, with times that can be looked up in the peers' logs. */
    List<String> log(List<Call> calls) {
        List<Map.Entry<Long, String>> lines =
                new ArrayList<>(List.of(Map.entry(start, "The event begins"), Map.entry(end, "The fault has ended")));
        victims.forEach((time, peer) -> lines.add(Map.entry(time, "The faulty peer is " + peer)));
        for (Call call : calls) {
            lines.add(Map.entry(
                    call.start(),
                    "Call %s: write=%s peer=%s ms=%d %s"
                            .formatted(
                                    call.failed() ? "failed" : "succeeded",
                                    call.function(),
                                    call.peer(),
                                    Duration.ofNanos(call.end() - call.start()).toMillis(),
                                    call.failure().orElse(""))));
        }
        return lines.stream()
                .sorted(Map.Entry.comparingByKey())
                .map(line -> created.plusNanos(line.getKey() - createdNanos).truncatedTo(ChronoUnit.MILLIS) + " "
                        + line.getValue().strip())
                .toList();
    }
}
