package dev.grapevine.simulation.run;

import dev.grapevine.proto.MspId;
import dev.grapevine.simulation.Distribution;
import dev.grapevine.simulation.ModelledNetwork;
import dev.grapevine.simulation.SimulatedNetwork;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.simulation.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One run of a scenario: the peers join, pass some time idle, blocks are ordered while faults happen, and it is quiet. Then the last
 * checks are made.
 */
public final class Simulation {
    private static final Duration JOIN_LIMIT = Duration.ofMinutes(5);
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final Duration STEP = Duration.ofSeconds(1);
    private static final Duration LOOK = Duration.ofMillis(100);

    private final Scenario scenario;
    private final long seed;
    private final boolean baseline;
    private final List<MspId> organisations;
    private final ModelledNetwork modelled;
    private final SimulatedNetwork network;
    private final List<SimulatedPeer> peers;
    private final Delivery delivery;
    private final Detection detection;
    private final Blame blame;
    private final Bounds bounds;
    private final FaultInjector faults;
    private volatile String progress = "nothing has happened yet";

    /**
     * @param seed decides everything that is left to chance
     * @param baseline makes every peer a plain Fabric peer
     */
    public Simulation(Scenario scenario, int size, long seed, boolean baseline) {
        this(scenario, size, seed, baseline, ModelledNetwork.fittingLanes(scenario.network(), size));
    }

    /** @param lanes threads that run the peers; what happens does not depend on it */
    Simulation(Scenario scenario, int size, long seed, boolean baseline, int lanes) {
        this.scenario = scenario;
        this.seed = seed;
        this.baseline = baseline;
        this.organisations = Population.organisations(scenario.peers());
        this.modelled = new ModelledNetwork(seed, scenario.network(), organisations, lanes);
        this.network = modelled.network();
        this.peers = new Population(scenario.peers(), size, seed, baseline).settle(network);
        Disturbed disturbed = new Disturbed(network::now);
        this.delivery = new Delivery(network::now, disturbed);
        this.detection = new Detection(network::now, disturbed);
        this.blame = new Blame(network);
        this.bounds = new Bounds(network);
        this.faults = new FaultInjector(scenario, seed, network, disturbed);
        List.of(delivery, detection, blame).forEach(network::watch);
    }

    /** The present state of the run, for people; may be asked from any thread. */
    public String progress() {
        return progress;
    }

    /**
     * Runs it from the beginning to the end.
     *
     * @throws AssertionError as soon as a peer's chain forks, has a gap or repeats itself; the message says when
     */
    public Outcome run() {
        Duration joined = join();
        Load before = Load.now(network);
        pass("idle", IDLE);
        Load idle = Load.now(network);
        order();
        Load loaded = Load.now(network);
        pass("quiet", scenario.quiet());
        return outcome(joined, idle.rateSince(before, IDLE), idle, loaded);
    }

    private Outcome outcome(Duration joined, Outcome.Rate whenIdle, Load idle, Load loaded) {
        List<Long> sent = loaded.sentSince(idle);
        double mean = sent.stream().mapToLong(Long::longValue).average().orElse(0);
        return new Outcome(
                scenario.name(),
                peers.size(),
                seed,
                baseline,
                network.now(),
                joined,
                delivery.lastTimes().size(),
                Distribution.ofNanos(delivery.times()),
                Distribution.ofNanos(delivery.lastTimes()),
                delivery.recoveries(),
                amplification(loaded.blockBytes() - idle.blockBytes()),
                amplification(loaded.totalBytes() - idle.totalBytes()),
                whenIdle,
                loaded.rateSince(idle, scenario.duration()),
                mean == 0 ? 0 : sent.get(sent.size() - 1) / mean,
                detection.times(),
                detection.falseAlarms(),
                detection.doubted(),
                blame.ofByzantine(),
                violations(),
                network.traceHash(),
                new Outcome.Plots(
                        delivery.times(), delivery.lastTimes(), sent, faults.incidents(), scenario.duration()));
    }

    /** Bytes for each byte of a block and each peer but the one of each organisation that has it from the ordering service. */
    private double amplification(long bytes) {
        double needed = (double) delivery.lastTimes().size()
                * scenario.blocks().bytes()
                * (peers.size() - organisations.size());
        return needed == 0 ? 0 : bytes / needed;
    }

    private List<String> violations() {
        return Stream.of(
                        new FinalChecks(network).violations(organisations),
                        bounds.violations(),
                        blame.violations(),
                        delivery.violations(scenario.blocks().within()))
                .flatMap(List::stream)
                .toList();
    }

    private Duration join() {
        Duration pause = scenario.peers().joining().dividedBy(peers.size());
        Duration next = Duration.ZERO;
        for (SimulatedPeer peer : peers) {
            peer.start();
            network.run(pause);
            if (network.now().compareTo(next) >= 0) {
                look("starting");
                next = network.now().plus(LOOK);
            }
        }
        Completeness complete = new Completeness(network, organisations);
        pass(() -> "joining, " + complete.lacking(), JOIN_LIMIT, complete::reached);
        return network.now();
    }

    private void order() {
        detection.begin();
        faults.begin();
        Duration every = scenario.blocks().every();
        long blocks = scenario.duration().dividedBy(every);
        for (long number = 1; number <= blocks; number++) {
            delivery.ordered(network.ordered());
            modelled.order(1, scenario.blocks().bytes());
            pass("block " + number + " of " + blocks, every);
        }
        pass("last faults", scenario.duration().minus(every.multipliedBy(blocks)));
    }

    private void pass(String phase, Duration duration) {
        pass(() -> phase, duration, () -> false);
    }

    private void pass(Supplier<String> phase, Duration duration, BooleanSupplier done) {
        Duration end = network.now().plus(duration);
        while (network.now().compareTo(end) < 0 && !done.getAsBoolean()) {
            Duration left = end.minus(network.now());
            network.run(left.compareTo(STEP) < 0 ? left : STEP);
            look(phase.get());
        }
    }

    /** Looks at every peer, which is not to be done at every start of one. */
    private void look(String phase) {
        bounds.check();
        progress = String.format(
                "%s; %d s simulated, %d of %d peers running",
                phase, network.now().toSeconds(), network.running().size(), peers.size());
    }

    /** The checks that must pass when faults have ended and some time has passed. */
    private static final class FinalChecks {
        private static final int NAMED = 5;

        private final SimulatedNetwork network;
        private final List<String> violations = new ArrayList<>();

        FinalChecks(SimulatedNetwork network) {
            this.network = network;
        }

        List<String> violations(List<MspId> organisations) {
            everythingDelivered(network.running().stream()
                    .filter(peer -> !peer.isByzantine())
                    .toList());
            for (MspId organisation : organisations) {
                int leaders = network.leaders(organisation).size();
                if (leaders != 1) {
                    violations.add(organisation + " has " + leaders + " leaders instead of one after the quiet phase");
                }
            }
            return violations;
        }

        private void everythingDelivered(List<SimulatedPeer> honest) {
            List<SimulatedPeer> behind = honest.stream()
                    .filter(peer -> peer.height() != network.ordered())
                    .toList();
            if (!behind.isEmpty()) {
                violations.add(behind.size() + " peers do not have all " + network.ordered()
                        + " blocks after the quiet phase: "
                        + behind.stream()
                                .limit(NAMED)
                                .map(peer -> peer.address() + " has " + peer.height())
                                .toList());
            }
        }
    }
}
