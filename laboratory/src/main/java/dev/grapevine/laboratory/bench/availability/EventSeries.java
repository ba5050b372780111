package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.cli.CommandFailure;
import dev.grapevine.laboratory.bench.processes.Await;
import dev.grapevine.laboratory.bench.processes.Orderers;
import dev.grapevine.simulation.bench.ProcessLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Measures the events of one mode, one after the other on the same network. */
record EventSeries(Site site, Programs programs, Path directory, double rate, Consumer<String> progress) {
    private static final Duration LEAD_IN = Duration.ofSeconds(1);
    private static final Duration QUIET = Duration.ofSeconds(5);
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(90);

    /** Returns the figures. If an event cannot be carried out, they have a {@code failure} beside the events before it. */
    Map<String, Object> run(Set<Event> events) throws IOException {
        Map<String, Object> results = new LinkedHashMap<>();
        Map<String, Object> figures = new LinkedHashMap<>(Map.of("events", results));
        String phase = "the start";
        progress.accept("starting the orderer and the peers");
        try (Orderers.Running orderer = Orderers.start(
                        programs.orderer(), site.chain(), Site.ORDERER_LISTENER, directory.resolve("orderer"));
                Network network = new Network(site, programs, directory)) {
            network.start(events.contains(Event.ROLLING_UPGRADE) && programs.oldPeer() != null);
            requireHealth(network);
            boolean healthy = true;
            for (Event event : events) {
                phase = event.toString();
                Optional<String> obstacle = event.obstacle(programs);
                if (obstacle.isPresent()) {
                    results.put(phase, Map.of("skipped", obstacle.get()));
                    continue;
                }
                if (event == Event.PROXY_RESTART || !healthy) {
                    network.restart(event == Event.PROXY_RESTART);
                    requireHealth(network);
                }
                healthy = measure(event, network, results);
            }
        } catch (CommandFailure e) {
            figures.put("failure", e.getMessage() + ", during " + phase);
        }
        return figures;
    }

    /** Adds an event's figures to the results, and returns whether the network has recovered. */
    private boolean measure(Event event, Network network, Map<String, Object> results) throws IOException {
        Trial trial = new Trial(System::nanoTime, Instant.now());
        ProcessLoad load = new ProcessLoad(ProcessHandle.current());
        Clients clients = new Clients(network.peers(), rate);
        boolean recovered;
        try (clients) {
            // With a fixed delay, every fault would begin during a call to the same peer.
            Await.elapse(LEAD_IN.plusNanos(ThreadLocalRandom.current().nextLong(LEAD_IN.toNanos())));
            trial.run(event.fault(network, trial));
            recovered = recovers(network, clients);
        }
        trial.note("recovered", recovered);
        trial.note("busy_cores", (load.ownSeconds() + load.otherSeconds()) / load.seconds());
        Map<String, Object> figures = trial.figures(clients.calls());
        results.put(event.toString(), figures);
        Files.write(directory.resolve(event + ".log"), trial.log(clients.calls()));
        progress.accept(event + ": " + figures.get("failed") + " of " + figures.get("calls") + " calls failed");
        return recovered;
    }

    private void requireHealth(Network network) {
        try (Clients clients = new Clients(network.peers(), rate)) {
            if (!recovers(network, clients)) {
                throw new CommandFailure("the network does not work even without a fault: "
                        + clients.calls().stream()
                                .flatMap(call -> call.failure().stream())
                                .reduce((earlier, later) -> later)
                                .orElse("the peers are not ready, or have not agreed on members and leaders"));
            }
        }
    }

    /** Waits until the peers have settled and all calls of a following period have succeeded. */
    private static boolean recovers(Network network, Clients clients) {
        AtomicLong unsettled = new AtomicLong(System.nanoTime());
        return Await.within(RECOVERY_LIMIT, Duration.ofSeconds(1), () -> {
            if (!network.isSettled()) {
                unsettled.set(System.nanoTime());
            }
            return Call.quietTime(clients.calls(), unsettled.get()).compareTo(QUIET) >= 0;
        });
    }
}
