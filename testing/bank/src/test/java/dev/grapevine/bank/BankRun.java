package dev.grapevine.bank;

import dev.grapevine.bank.checks.Chain;
import dev.grapevine.bank.checks.Journal;
import dev.grapevine.bank.faults.Fault;
import dev.grapevine.bank.network.Concurrently;
import dev.grapevine.bank.network.Network;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.bank.operations.Operation;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;

/** One run: rounds of faults under load. After each round, every operation has to succeed on every peer, and all checks have to pass. */
final class BankRun {
    private static final int REPORTED_VIOLATIONS = 10;

    private final Network network;
    private final List<Catalogue.Weighted> operations;
    private final Schedule schedule;
    private final SplittableRandom random;
    private final long start = System.nanoTime();

    BankRun(Network network, List<Catalogue.Weighted> operations, List<Fault> faults, long seed) {
        this.network = network;
        this.operations = operations;
        this.random = new SplittableRandom(seed);
        this.schedule = new Schedule(faults, random.nextLong());
    }

    /** Runs until the time is over and every fault has been injected at least once. */
    void run(Duration time) throws IOException {
        network.start();
        report("the accounts are open");
        try (Workload workload = new Workload(network, operations, random.split())) {
            schedule.opening().forEach(this::play);
            while (System.nanoTime() - start < time.toNanos()) {
                play(schedule.next());
            }
            report("operations that succeeded during the faults: " + workload.summary());
        }
        network.settle();
        report("all checks have passed on " + check().height() + " blocks");
    }

    private void play(Schedule.Round round) {
        Await.pause(round.calm());
        List<Peer> peers = network.peers();
        try {
            Concurrently.forEach(
                    round.injections(), injection -> inject(injection, peers.get(injection.victim() % peers.size())));
            recover();
        } catch (AssertionError stuck) {
            // A wrong result is often the cause of what hangs afterwards.
            violations(network.journal().copy()).forEach(violation -> report("violation: " + violation));
            throw stuck;
        }
        network.retireOldJoiners();
        check();
    }

    private void inject(Schedule.Injection injection, Peer peer) {
        String what = injection.fault().name() + " on " + peer;
        SplittableRandom own = new SplittableRandom(injection.seed());
        report(what);
        Await.success(what, () -> injection.fault().inject(peer, own));
        report(what + " is over");
    }

    private record Probe(Operation operation, Peer peer, SplittableRandom random) {
        String name() {
            return operation.name() + " on " + peer;
        }
    }

    private void recover() {
        long begun = System.nanoTime();
        List<Probe> probes = network.peers().stream()
                .flatMap(peer -> operations.stream().map(entry -> new Probe(entry.operation(), peer, random.split())))
                .toList();
        AtomicReference<Probe> last = new AtomicReference<>();
        Concurrently.forEach(probes, probe -> {
            Await.success(probe.name(), () -> probe.operation().run(probe.peer(), probe.random()));
            last.set(probe);
        });
        report("recovered in %.1f s; the last to succeed was %s"
                .formatted(seconds(begun), last.get().name()));
    }

    private Chain check() {
        Journal journal = network.journal().copy();
        List<String> violations = violations(journal);
        if (!violations.isEmpty()) {
            throw new AssertionError(String.join("\n", violations));
        }
        return new Chain(journal);
    }

    private static List<String> violations(Journal journal) {
        Chain chain = new Chain(journal);
        return Catalogue.checks().stream()
                .flatMap(check -> check.violations(journal, chain).limit(REPORTED_VIOLATIONS))
                .toList();
    }

    private void report(String event) {
        System.out.printf("bank %tT %6.1f s  %s%n", LocalTime.now(ZoneId.systemDefault()), seconds(start), event);
    }

    private static double seconds(long since) {
        return (System.nanoTime() - since) / 1e9;
    }
}
