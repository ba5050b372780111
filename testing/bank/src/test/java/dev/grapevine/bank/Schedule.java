package dev.grapevine.bank;

import dev.grapevine.bank.faults.Fault;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Deals the faults into rounds, from a seed. The first two rounds inject every fault once, spread evenly over the peers. The faults that restart
 * something go into the second round, so that they cannot hide what the others have caused. Later rounds combine any faults on any peers, with
 * time for undisturbed load between them.
 */
final class Schedule {
    private static final int LARGEST_LATER_ROUND = 4;
    private static final int LONGEST_CALM_MILLIS = 10_000;

    /** @param victim chooses the peer, modulo the number of peers */
    record Injection(Fault fault, int victim, long seed) {}

    /** Faults that are injected together, after a calm. */
    record Round(Duration calm, List<Injection> injections) {}

    private final List<Fault> faults;
    private final Random random;

    Schedule(List<Fault> faults, long seed) {
        this.faults = new ArrayList<>(faults);
        this.random = new Random(seed);
    }

    /** The first two rounds. */
    List<Round> opening() {
        Collections.shuffle(faults, random);
        return List.of(spread(false), spread(true));
    }

    private Round spread(boolean restarting) {
        List<Injection> injections = new ArrayList<>();
        for (Fault fault : faults) {
            if (fault.restarts() == restarting) {
                injections.add(new Injection(fault, injections.size(), random.nextLong()));
            }
        }
        return new Round(Duration.ZERO, injections);
    }

    /** A later round. */
    Round next() {
        Collections.shuffle(faults, random);
        List<Injection> injections = faults.stream()
                .limit(random.nextInt(1, LARGEST_LATER_ROUND + 1))
                .map(fault -> new Injection(fault, random.nextInt(Integer.MAX_VALUE), random.nextLong()))
                .toList();
        return new Round(Duration.ofMillis(random.nextInt(LONGEST_CALM_MILLIS)), injections);
    }
}
