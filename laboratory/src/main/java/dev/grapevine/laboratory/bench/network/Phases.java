package dev.grapevine.laboratory.bench.network;

import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Takes one network through the schedule. */
final class Phases {
    private static final int BURST = 400;

    private final TwoOrganisations network;
    private final Schedule schedule;
    private final Consumer<String> progress;
    private final AtomicLong turns = new AtomicLong();
    private final Map<String, Object> results;

    /** A workload continues with the number of clients that it last had, so that its measurement begins near saturation. */
    private final Map<Workload, Integer> clients = new EnumMap<>(Workload.class);

    /** @param results takes the figures of each phase when it ends, so that a later failure does not lose them */
    Phases(TwoOrganisations network, Schedule schedule, Map<String, Object> results, Consumer<String> progress) {
        this.network = network;
        this.schedule = schedule;
        this.results = results;
        this.progress = progress;
    }

    void run() {
        network.deploy();
        schedule.workloads.forEach(
                workload -> workload.prepare(network.gateways().get(0)));
        network.awaitAgreement();
        Workload first = schedule.workloads.get(0);
        if (!schedule.coldTime.isZero()) {
            measureRestarts(first);
        }
        progress.accept("warming up");
        for (Workload workload : schedule.workloads) {
            apply(workload, load -> load.saturate(schedule.warmUpTime.dividedBy(schedule.workloads.size())));
        }
        for (Workload workload : schedule.workloads) {
            apply(workload, load -> {
                Duration approach = schedule.duration.dividedBy(3);
                load.saturate(approach);
                double best = measure(workload.toString(), load, () -> load.saturate(schedule.duration));
                if (workload == first) {
                    load.offer(2 * best, approach);
                    measure("overload", load, () -> load.offer(2 * best, schedule.duration));
                }
            });
        }
        if (schedule.needsRichQueries()) {
            apply(Workload.SCANS, load -> measure("scans-at-once", load, () -> load.burst(BURST)));
        }
    }

    private void measureRestarts(Workload workload) {
        // The clients' own code must be compiled by then.
        apply(workload, load -> load.saturate(schedule.duration));
        results.put("restart_s", network.restart().toMillis() / 1e3);
        apply(workload, load -> measure("cold-steady", load, () -> load.offer(schedule.rate, schedule.coldTime)));
        network.restart();
        clients.clear();
        apply(workload, load -> measure("cold", load, () -> load.saturate(schedule.coldTime)));
    }

    private void apply(Workload workload, Consumer<Load> use) {
        try (Load load = new Load(
                workload,
                network.gateways(),
                turns,
                clients.getOrDefault(workload, Load.FIRST_CLIENTS),
                schedule.clients)) {
            use.accept(load);
            clients.put(workload, load.clients());
        }
        network.awaitAgreement();
    }

    /** Records the figures of a phase, and returns its successful turns per second. */
    private double measure(String name, Load load, Supplier<Tally> phase) {
        progress.accept("measuring " + name);
        Map<String, Duration> before = network.cpuTimes();
        long start = System.nanoTime();
        Tally tally = phase.get();
        Duration period = Duration.ofNanos(System.nanoTime() - start);
        int successes = tally.successes();
        Map<String, Object> figures = tally.figures(period);
        Map<String, Long> spent = new LinkedHashMap<>();
        network.cpuTimes()
                .forEach((process, time) ->
                        spent.put(process, time.minus(before.get(process)).toMillis()));
        if (successes > 0) {
            spent.forEach((process, millis) -> figures.put(process + "_cpu_ms", (double) millis / successes));
        }
        figures.put(
                "busy_cores",
                spent.values().stream().mapToDouble(Long::doubleValue).sum() / period.toMillis());
        figures.put("in_flight", load.inFlight());
        figures.put("anonymous_mib", network.mebibytesPerPeer());
        results.put(name, figures);
        return successes * 1e9 / period.toNanos();
    }
}
