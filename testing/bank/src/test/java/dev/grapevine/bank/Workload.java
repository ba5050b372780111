package dev.grapevine.bank;

import dev.grapevine.bank.network.Network;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.bank.operations.Operation;
import dev.grapevine.node.Await;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/**
 * Starts random operations on random peers at a steady rate. Each peer has a cap on operations in flight, so the load falls on a slow machine,
 * and a peer that hangs does not stop the load on the others.
 */
final class Workload implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(1).dividedBy(Long.getLong("bank.rate", 8));
    private static final int MAX_IN_FLIGHT_PER_PEER = 4;

    private record Tally(LongAdder succeeded, LongAdder failed) {}

    private final Network network;
    private final List<Operation> mix;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<Peer, Integer> inFlight = new ConcurrentHashMap<>();
    private final Map<String, Tally> tallies = new ConcurrentSkipListMap<>();
    private volatile boolean stopped;

    Workload(Network network, List<Catalogue.Weighted> operations, SplittableRandom random) {
        this.network = network;
        this.mix = operations.stream()
                .flatMap(entry -> Collections.nCopies(entry.weight(), entry.operation()).stream())
                .toList();
        threads.execute(() -> dispatch(random));
    }

    private void dispatch(SplittableRandom random) {
        while (!stopped) {
            List<Peer> peers = network.peers();
            Peer peer = peers.get(random.nextInt(peers.size()));
            Operation operation = mix.get(random.nextInt(mix.size()));
            SplittableRandom own = random.split();
            if (inFlight.getOrDefault(peer, 0) < MAX_IN_FLIGHT_PER_PEER) {
                inFlight.merge(peer, 1, Integer::sum);
                threads.execute(() -> run(operation, peer, own));
            }
            Await.pause(INTERVAL);
        }
        threads.shutdown();
    }

    private void run(Operation operation, Peer peer, SplittableRandom random) {
        Tally tally = tallies.computeIfAbsent(operation.name(), name -> new Tally(new LongAdder(), new LongAdder()));
        try {
            operation.run(peer, random);
            tally.succeeded().increment();
        } catch (Exception expectedDuringFaults) {
            tally.failed().increment();
        } finally {
            inFlight.compute(peer, (same, count) -> count == 1 ? null : count - 1);
        }
    }

    /** Starts no more operations. Those in flight end by themselves. */
    @Override
    public void close() {
        stopped = true;
    }

    /** How many of each operation have succeeded, and how many were run. */
    String summary() {
        return tallies.entrySet().stream()
                .map(entry -> {
                    long succeeded = entry.getValue().succeeded().sum();
                    return "%s %d/%d"
                            .formatted(
                                    entry.getKey(),
                                    succeeded,
                                    succeeded + entry.getValue().failed().sum());
                })
                .collect(Collectors.joining(", "));
    }
}
