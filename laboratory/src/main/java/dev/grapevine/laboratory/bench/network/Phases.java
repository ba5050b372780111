package dev.grapevine.laboratory.bench.network;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.laboratory.bench.rig.AsyncGateway;
import dev.grapevine.laboratory.bench.rig.Load;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import dev.grapevine.laboratory.bench.rig.Mode;
import dev.grapevine.laboratory.bench.rig.Network;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.Tally;
import java.time.Duration;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Takes one network through the schedule. */
final class Phases {
    private static final int BURST = 400;
    private static final int ORDINARY_RATE = 10;

    /** These endorsements show the gateway that an organisation hangs. */
    private static final int FIRST_STALLS = 20;

    private final Consortium consortium;
    private final Network network;
    private final Mode mode;
    private final Schedule schedule;
    private final Consumer<String> progress;
    private final AtomicLong turns = new AtomicLong();
    private final Map<String, Object> results;

    /** A workload continues with the number of clients that it last had, so that its measurement begins near saturation. */
    private final Map<Workload, Integer> clients = new EnumMap<>(Workload.class);

    /** @param results takes the figures of each phase when it ends, so that a later failure does not lose them */
    Phases(
            Consortium consortium,
            Mode mode,
            Schedule schedule,
            Map<String, Object> results,
            Consumer<String> progress) {
        this.consortium = consortium;
        this.network = consortium.network();
        this.mode = mode;
        this.schedule = schedule;
        this.results = results;
        this.progress = progress;
    }

    void run() {
        consortium.deploy();
        schedule.workloads.forEach(
                workload -> workload.prepare(consortium.gateways().get(0)));
        network.awaitAgreement();
        Workload first = schedule.workloads.get(0);
        if (schedule.rollingRestart) {
            measureRollingRestart(first);
            return;
        }
        if (schedule.only == Schedule.SinglePhase.ORDINARY) {
            measureOrdinaryLoad();
            return;
        }
        if (schedule.only == Schedule.SinglePhase.COLD_STEADY) {
            measureFirstRestart(first);
            return;
        }
        if (!schedule.coldTime.isZero()) {
            measureFirstRestart(first);
            measureSecondRestart(first);
        }
        progress.accept("warming up");
        for (Workload workload : schedule.workloads) {
            apply(workload, load -> {
                load.saturate(schedule.warmUpTime.dividedBy(schedule.workloads.size()));
                load.close();
                if (load.failures().failures() > 0) {
                    results.put("warm-up-" + workload, load.failures().failureFigures());
                }
            });
        }
        for (Workload workload : schedule.workloads) {
            apply(workload, load -> {
                Duration approach = schedule.duration.dividedBy(3);
                load.saturate(approach);
                double best = measure(workload.toString(), load, () -> load.saturate(schedule.duration));
                if (workload == first) {
                    apply(workload, excess -> {
                        excess.offer(2 * best, approach);
                        measure("overload", excess, () -> excess.offer(2 * best, schedule.duration));
                    });
                }
            });
        }
        if (schedule.needsRichQueries()) {
            apply(Workload.SCANS, load -> measure("scans-at-once", load, () -> load.burst(BURST)));
        }
        if (schedule.listeners > 0) {
            schedule.listenerKinds.forEach(this::measureListeners);
        }
        if (schedule.replays > 0) {
            measureReplays();
        }
        if (schedule.organisations > 2) {
            measureHanging();
        }
    }

    /** The transactions go through all gateways, so the first two peers differ only in the listeners. */
    private void measureListeners(Listeners.Kind kind) {
        boolean isLarge = kind == Listeners.Kind.LARGE;
        Load load = paced(
                (gateway, turn) -> gateway.transact(isLarge ? LoadChaincode.LARGE : LoadChaincode.PUBLIC),
                consortium.gateways());
        long first = commitEvent();
        try (Listeners listeners = new Listeners(network.peers().getFirst(), schedule.listeners, load.failures())) {
            listeners.follow(kind, first);
            listeners.awaitBlocks(1);
            measure("listeners-" + kind, load, () -> {
                Tally tally = isLarge ? load.burst(1) : load.offer(schedule.rate, schedule.duration);
                load.close();
                listeners.awaitBlocks(height() - first);
                return tally;
            });
        }
    }

    private void measureReplays() {
        Load load = paced(
                (gateway, turn) -> gateway.evaluate(false, LoadChaincode.READ, "asset"),
                consortium.gateways().subList(0, 1));
        long last = commitEvent();
        try (Listeners listeners = new Listeners(network.peers().getFirst(), schedule.replays, load.failures())) {
            listeners.replayUpTo(last);
            Map<String, Object> figures = figures("replays", load, () -> offerAndWait(load, schedule.rate));
            figures.put("replays", listeners.finishedReplays());
            figures.put("height", last + 1);
        }
    }

    /** The organisation does not recover, so this phase is the last. */
    private void measureHanging() {
        List<AsyncGateway> gateways = consortium.gateways();
        Load.Turn endorsement = (gateway, turn) -> gateway.endorse(LoadChaincode.PUBLIC);
        Load healthy = paced(endorsement, gateways.subList(0, 1));
        measure("endorsements", healthy, () -> offerAndWait(healthy, schedule.rate));
        once((gateway, turn) -> gateway.evaluate(false, LoadChaincode.HANG), gateways.get(gateways.size() - 1));
        Load load = paced(endorsement, gateways.subList(0, 1));
        load.burst(FIRST_STALLS);
        measure("one-hangs", load, () -> offerAndWait(load, schedule.rate));
    }

    /** The slowest calls end after the period, and belong in its p99. */
    private Tally offerAndWait(Load load, double rate) {
        Tally tally = load.offer(rate, schedule.duration);
        load.close();
        return tally;
    }

    /** Returns the number of a new block that has a chaincode event. */
    private long commitEvent() {
        once(
                (gateway, turn) -> gateway.transact(LoadChaincode.PUBLIC),
                consortium.gateways().get(0));
        return height() - 1;
    }

    private long height() {
        network.awaitAgreement();
        return network.peers().getFirst().info().getHeight();
    }

    private static void once(Load.Turn turn, AsyncGateway gateway) {
        try {
            turn.start(gateway, 0).join();
        } catch (CompletionException e) {
            throw new CommandFailure("a call between two phases has failed", e);
        }
    }

    private Load paced(Load.Turn turn, List<AsyncGateway> gateways) {
        return new Load(turn, gateways, turns, schedule.clients, schedule.clients);
    }

    /** The peers are never saturated here, because their memory would show it. */
    private void measureOrdinaryLoad() {
        progress.accept("warming up");
        network.peers().forEach(Peer::awaitWarmUp);
        int earlier = (int) Math.round(schedule.rate * schedule.warmUpTime.toMillis() / 1e3);
        Load ageing = paced(Workload.ASSETS, consortium.gateways());
        ageing.offer(schedule.rate, earlier);
        ageing.close();
        network.awaitAgreement();
        Tally endorsements = new Tally();
        Load load = paced(
                (gateway, turn) -> gateway.transact(
                        endorsements::succeeded,
                        LoadChaincode.UPDATE,
                        UUID.randomUUID().toString()),
                consortium.gateways());
        Map<String, Object> figures = figures("ordinary", load, () -> offerAndWait(load, ORDINARY_RATE));
        figures.put("earlier_transactions", earlier - ageing.failures().failures());
        endorsements.median().ifPresent(millis -> figures.put("endorse_p50_ms", millis));
    }

    private void measureRollingRestart(Workload workload) {
        progress.accept("warming up");
        apply(workload, load -> load.saturate(schedule.warmUpTime));
        RollingRestart restart = new RollingRestart(network.peers(), mode);
        Load.Turn balanced = (any, turn) -> workload.start(restart.gateway(turn), turn);
        Load steady = paced(balanced, consortium.gateways());
        measure("steady", steady, () -> offerAndWait(steady, schedule.rate));
        progress.accept("measuring rolling-restart");
        results.put("rolling-restart", restart.run(paced(balanced, consortium.gateways()), schedule));
        network.awaitAgreement();
    }

    private void measureFirstRestart(Workload workload) {
        // The clients' own code must be compiled by then.
        apply(workload, load -> load.saturate(schedule.duration));
        results.put("restart_s", consortium.restart().toMillis() / 1e3);
        apply(workload, load -> measure("cold-steady", load, () -> load.offer(schedule.rate, schedule.coldTime)));
    }

    private void measureSecondRestart(Workload workload) {
        consortium.restart();
        clients.clear();
        apply(workload, load -> measure("cold", load, () -> load.saturate(schedule.coldTime)));
    }

    private void apply(Workload workload, Consumer<Load> use) {
        try (Load load = new Load(
                workload,
                consortium.gateways(),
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
        return (double) Objects.requireNonNull(figures(name, load, phase).get("per_s"));
    }

    private Map<String, Object> figures(String name, Load load, Supplier<Tally> phase) {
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
        load.close();
        figures.putAll(load.failures().failureFigures());
        results.put(name, figures);
        return figures;
    }
}
