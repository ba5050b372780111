package dev.grapevine.simulation.run;

import dev.grapevine.comm.memory.DeadAddress;
import dev.grapevine.simulation.SimulatedNetwork;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.simulation.scenario.Fault;
import dev.grapevine.simulation.scenario.Fault.Direction;
import dev.grapevine.simulation.scenario.Fault.Disk;
import dev.grapevine.simulation.scenario.Fault.Kind;
import dev.grapevine.simulation.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Lets the faults of a scenario happen, and end. Faults of one time and share hit the same peers.
 */
final class FaultInjector {
    private final Scenario scenario;
    private final SimulatedNetwork network;
    private final Disturbed disturbed;
    private final long seed;
    private final List<Incident> incidents = new ArrayList<>();
    private final Map<Fault, Runnable> underWay = new LinkedHashMap<>();

    FaultInjector(Scenario scenario, long seed, SimulatedNetwork network, Disturbed disturbed) {
        this.scenario = scenario;
        this.network = network;
        this.disturbed = disturbed;
        this.seed = seed;
    }

    /** Plans all faults, counted from now. */
    void begin() {
        List<Fault> faults = new ArrayList<>(scenario.faults());
        faults.addAll(ChanceFaults.of(scenario, seed));
        for (Fault fault : faults) {
            Duration until =
                    fault.lasting().isZero() ? scenario.duration() : fault.at().plus(fault.lasting());
            incidents.add(new Incident(fault.toString(), fault.at(), until));
            network.in(fault.at(), () -> underWay.put(fault, begin(fault, victims(fault))));
            network.in(until, () -> end(fault));
        }
    }

    List<Incident> incidents() {
        return incidents;
    }

    private void end(Fault fault) {
        Runnable end = underWay.remove(fault);
        if (end != null) {
            end.run();
        }
    }

    /** Of the running peers, as many as the share of all says, but never all of them. */
    private List<SimulatedPeer> victims(Fault fault) {
        List<SimulatedPeer> shuffled = new ArrayList<>(network.running());
        Collections.shuffle(shuffled, new Random(seed ^ fault.at().toNanos()));
        int count = (int) Math.round(fault.share() * network.peers().size());
        if (fault.kind() == Kind.VANISH && fault.share() > 0) {
            shuffled.sort(Comparator.comparing(peer -> !peer.isLeader()));
            count = Math.max(1, count);
        }
        return shuffled.subList(0, Math.min(count, shuffled.size() - 1));
    }

    /** Lets a fault happen to these peers; returns what ends it. */
    private Runnable begin(Fault fault, List<SimulatedPeer> victims) {
        return switch (fault.kind()) {
            case CRASH -> crash(fault, victims, DeadAddress.REFUSES);
            case VANISH -> crash(fault, victims, DeadAddress.SILENT);
            case PARTITION -> partition(fault, victims);
            case CLOG -> clog(fault, victims);
            case SLOW -> slow(fault, victims);
            case CUT_OFF -> cutOff(victims);
            case LOSS -> lose(fault);
            case BREAK_STREAMS -> breakStreams(victims);
        };
    }

    private Runnable crash(Fault fault, List<SimulatedPeer> victims, DeadAddress remains) {
        disturbed.down(victims);
        victims.forEach(victim -> victim.crash(remains));
        return () -> {
            for (SimulatedPeer victim : victims) {
                if (fault.disk() == Fault.Disk.LOST) {
                    victim.loseDisk();
                }
                victim.start();
            }
            disturbed.recovering(victims);
        };
    }

    private Runnable partition(Fault fault, List<SimulatedPeer> victims) {
        disturbed.apart(victims);
        Runnable heal = network.separate(victims, fault.direction());
        return () -> {
            heal.run();
            disturbed.recovering(victims);
        };
    }

    private Runnable clog(Fault fault, List<SimulatedPeer> victims) {
        disturbed.apart(victims);
        Duration lasting = fault.lasting().isZero() ? scenario.duration().minus(fault.at()) : fault.lasting();
        network.clog(victims, lasting);
        return () -> disturbed.recovering(victims);
    }

    private Runnable slow(Fault fault, List<SimulatedPeer> victims) {
        victims.forEach(peer -> peer.slowDown(fault.task()));
        return () -> victims.stream()
                .filter(SimulatedPeer::isRunning)
                .forEach(peer -> peer.slowDown(peer.machine().task()));
    }

    private Runnable cutOff(List<SimulatedPeer> victims) {
        network.cutOffFromOrdering(victims);
        return () -> network.cutOffFromOrdering(List.of());
    }

    private Runnable lose(Fault fault) {
        network.lose(fault.share());
        return () -> network.lose(scenario.network().loss());
    }

    private Runnable breakStreams(List<SimulatedPeer> victims) {
        network.breakStreams(victims);
        return () -> {};
    }

    /** Draws faults of every kind, so many as a scenario leaves to chance. */
    private static final class ChanceFaults {
        private static final double LARGEST_SHARE = 0.5;
        private static final double LARGEST_LOSS = 0.3;
        private static final int SLOWEST_MILLIS = 20;

        private ChanceFaults() {}

        static List<Fault> of(Scenario scenario, long seed) {
            Random random = new Random(seed);
            List<Fault> drawn = new ArrayList<>();
            for (int number = 0; number < scenario.chance(); number++) {
                drawn.add(draw(scenario.duration().toMillis(), random));
            }
            return drawn;
        }

        private static Fault draw(long millis, Random random) {
            Kind kind = one(Kind.values(), random);
            long at = (long) (random.nextDouble() * millis);
            long lasting = 1 + (long) (random.nextDouble() * (millis - at));
            return new Fault(
                    Duration.ofMillis(at),
                    kind,
                    random.nextDouble() * (kind == Kind.LOSS ? LARGEST_LOSS : LARGEST_SHARE),
                    Duration.ofMillis(lasting),
                    one(Disk.values(), random),
                    one(Direction.values(), random),
                    Duration.ofMillis(1 + random.nextInt(SLOWEST_MILLIS)));
        }

        private static <T> T one(T[] values, Random random) {
            return values[random.nextInt(values.length)];
        }
    }
}
