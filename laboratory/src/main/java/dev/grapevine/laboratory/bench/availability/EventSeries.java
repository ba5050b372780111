package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.ProcessLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Measures the events of one mode, one after the other on as few networks as possible. */
record EventSeries(Site site, Programs programs, Path directory, double rate, int repeat, Consumer<String> progress) {
    private static final Duration LEAD_IN = Duration.ofSeconds(1);
    private static final Duration QUIET = Duration.ofSeconds(3);
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(90);

    /** Adds the figures of each event when it ends, so that a later failure does not lose them. */
    void run(Set<Event> events, Map<String, Object> figures) throws IOException {
        Map<String, Object> results = new LinkedHashMap<>();
        figures.put("events", results);
        List<Event> possible = new ArrayList<>();
        for (Event event : events) {
            event.obstacle(programs)
                    .ifPresentOrElse(
                            obstacle -> results.put(event.toString(), Map.of("skipped", obstacle)),
                            () -> possible.add(event));
        }
        List<Event> together =
                possible.stream().filter(event -> !event.needsOwnNetwork()).toList();
        if (!together.isEmpty()) {
            onNewNetwork(together, directory, results);
        }
        for (Event event : possible) {
            if (event.needsOwnNetwork()) {
                onNewNetwork(List.of(event), directory.resolve(event.toString()), results);
            }
        }
    }

    private void onNewNetwork(List<Event> events, Path home, Map<String, Object> results) throws IOException {
        String phase = "the start";
        progress.accept("starting the orderer and the peers");
        Programs chosen = events.contains(Event.STATIC_LEADERS) ? programs.direct() : programs;
        try (Fleet fleet = new Fleet(site, chosen, home)) {
            fleet.start(events.contains(Event.ROLLING_UPGRADE), events.contains(Event.MIXED_ORGANISATION));
            fleet.define(events.contains(Event.SIBLING_RESTART) ? 1 : 2);
            requireHealth(fleet);
            boolean healthy = true;
            for (Event event : events) {
                phase = event.toString();
                List<Map<String, Object>> runs = new ArrayList<>();
                // After one upgrade, no peer has the old release.
                while (runs.size() < (event == Event.ROLLING_UPGRADE ? 1 : repeat)) {
                    if ((event == Event.PROXY_RESTART && runs.isEmpty()) || !healthy) {
                        fleet.restart(event == Event.PROXY_RESTART);
                        requireHealth(fleet);
                    }
                    healthy = measure(event, fleet, runs);
                    results.put(phase, Repetitions.figures(runs));
                }
            }
        } catch (CommandFailure e) {
            throw new CommandFailure(e.getMessage() + ", during " + phase);
        }
    }

    /** Adds the figures of one run of an event, and returns whether the network has recovered. */
    private boolean measure(Event event, Fleet fleet, List<Map<String, Object>> runs) throws IOException {
        Trial trial = new Trial(System::nanoTime, Instant.now());
        ProcessLoad load = new ProcessLoad(ProcessHandle.current());
        List<Call> calls;
        boolean recovered;
        try (EventListeners listeners = new EventListeners(fleet.gateways(), fleet.height())) {
            Clients clients = new Clients(fleet.gateways(), rate, event.endorseDeadline());
            try (clients) {
                // With a fixed delay, every fault would begin during a call to the same peer.
                Await.elapse(LEAD_IN.plusNanos(ThreadLocalRandom.current().nextLong(LEAD_IN.toNanos())));
                trial.run(event.fault(fleet, trial));
                recovered = recovers(fleet, clients);
            }
            calls = clients.calls();
            listeners.count(clients.committed(), trial);
        }
        trial.note("recovered", recovered);
        trial.note("busy_cores", load.busyCores());
        Map<String, Object> figures = trial.figures(calls);
        runs.add(figures);
        Files.write(directory.resolve(event + (runs.size() == 1 ? "" : "-" + runs.size()) + ".log"), trial.log(calls));
        progress.accept(event + ": " + figures.get("failed") + " of " + figures.get("calls") + " calls failed");
        return recovered;
    }

    private void requireHealth(Fleet fleet) {
        try (Clients clients = new Clients(fleet.gateways(), rate, Event.NO_FAULT.endorseDeadline())) {
            if (!recovers(fleet, clients)) {
                throw new CommandFailure("the network does not work even without a fault: "
                        + clients.calls().stream()
                                .flatMap(call -> call.failure().stream())
                                .reduce((earlier, later) -> later)
                                .orElse("the peers are not ready, or have not agreed on members and leaders"));
            }
        }
    }

    /** Waits until the peers have settled and all calls of a following period have succeeded. */
    private static boolean recovers(Fleet fleet, Clients clients) {
        AtomicLong unsettled = new AtomicLong(System.nanoTime());
        return Await.within(RECOVERY_LIMIT, Duration.ofMillis(500), () -> {
            if (!fleet.isSettled()) {
                unsettled.set(System.nanoTime());
            }
            return Call.quietTime(clients.calls(), unsettled.get()).compareTo(QUIET) >= 0;
        });
    }
}
