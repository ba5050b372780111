package dev.grapevine.laboratory.bench.data;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.data.Scope;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.ProcessLoad;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.Subscription;
import dev.grapevine.node.data.SharedMap;
import dev.grapevine.node.server.Ports;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Meters;
import dev.grapevine.simulation.Distribution;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Peers of one organisation that write shared data in turn. They share the network and worker threads of this process. */
final class DataSharing implements AutoCloseable {
    private static final ByteString VALUE = ByteString.copyFrom(new byte[300]);
    private static final Duration BETWEEN_ENTRIES = Duration.ofMillis(100);
    private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(20);
    private static final int BATCH = 50;
    private static final int PROCESSORS = Runtime.getRuntime().availableProcessors();

    private final Size size;
    private final Consumer<String> progress;
    private final WireBytes bytes = new WireBytes();
    private final NodeResources resources = NodeResources.using(CountedLoops.create(PROCESSORS, bytes), PROCESSORS);
    private final List<GossipPeer> peers = new ArrayList<>();

    /**
     * The length of each step.
     *
     * @param settling the rest after the warm-up
     * @param idle the following time, whose traffic is the baseline
     */
    record Size(int warmUpEntries, Duration settling, Duration idle, int entries, int batches) {}

    DataSharing(Size size, Consumer<String> progress) {
        this.size = size;
        this.progress = progress;
    }

    /** Starts the peers with the first as their bootstrap peer, and waits until each knows all others. */
    void start(Path directory, int count) throws IOException {
        NetworkDescription network = NetworkDescription.local(directory, 1, count);
        network.generate();
        Endpoint first = new Endpoint("localhost", Ports.free());
        for (int number = 0; number < count; number++) {
            Endpoint endpoint = number == 0 ? first : new Endpoint("localhost", Ports.free());
            PeerSpec spec = PeerSpec.of(network.peer(1, number), endpoint, directory.resolve("storage" + number))
                    .with("peer.gossip.bootstrap", first.toString());
            peers.add(GossipPeer.create(spec.options(), resources, Meters.NONE));
            peers.getLast().start().join();
        }
        Await.until(
                "the peers have not found each other",
                () -> peers.stream().allMatch(peer -> peer.peers().join().size() == count - 1));
    }

    Map<String, Object> measure() {
        progress.accept("warming up with " + size.warmUpEntries() + " entries");
        spread("warm-up", size.warmUpEntries(), Duration.ZERO);
        Await.elapse(size.settling());
        long beforeRest = bytes.written();
        Await.elapse(size.idle());
        double idlePerSecond =
                (bytes.written() - beforeRest) * 1e9 / size.idle().toNanos();

        progress.accept("measuring " + size.entries() + " entries");
        ProcessLoad load = new ProcessLoad(ProcessHandle.current());
        long before = bytes.written();
        Spread spread = spread("measured", size.entries(), BETWEEN_ENTRIES);
        double extra = bytes.written() - before - idlePerSecond * load.seconds();
        Map<String, Object> noise = new LinkedHashMap<>();
        noise.put("own_cpu_s", load.ownSeconds());
        noise.put("other_cpu_s", load.otherSeconds());
        noise.put("steal_s", load.stolenSeconds());
        noise.put("secs", load.seconds());

        Map<String, Object> figures = new LinkedHashMap<>();
        figures.put("n", peers.size());
        figures.put("last_peer_ms", spread.toAll());
        figures.put("amplification_minus_idle", extra / size.entries() / VALUE.size() / (peers.size() - 1));
        figures.put("write_ms", spread.toWriter());
        figures.put("held_by_1_ms", confirmations(1, 1, size.entries()));
        figures.put("held_by_3_ms", confirmations(3, 1, size.entries()));
        figures.put("held_by_3_batch_of_50_ms", confirmations(3, BATCH, size.batches()));
        figures.put("noise", noise);
        return figures;
    }

    private record Spread(Distribution toWriter, Distribution toAll) {}

    /** Writes entries into a new map, and waits until all peers have them. */
    private Spread spread(String name, int entries, Duration interval) {
        List<AtomicLongArray> arrivals = new ArrayList<>();
        List<Subscription> listeners = new ArrayList<>();
        for (int peer = 0; peer < peers.size(); peer++) {
            AtomicLongArray times = new AtomicLongArray(entries);
            arrivals.add(times);
            listeners.add(map(peer, name)
                    .onChange(Runnable::run, change -> times.set(Integer.parseInt(change.key()), System.nanoTime())));
        }
        long start = System.nanoTime();
        long[] written = new long[entries];
        for (int entry = 0; entry < entries; entry++) {
            SharedMap map = map(entry, name);
            Await.moment(start + entry * interval.toNanos());
            written[entry] = System.nanoTime();
            map.put(Integer.toString(entry), VALUE).join();
        }
        List<Long> toWriter = new ArrayList<>();
        List<Long> toAll = new ArrayList<>();
        IntStream.range(0, entries).forEach(entry -> {
            Await.until(
                    "an entry has not reached all peers",
                    () -> arrivals.stream().allMatch(times -> times.get(entry) != 0));
            toWriter.add(arrivals.get(entry % peers.size()).get(entry) - written[entry]);
            toAll.add(arrivals.stream()
                    .mapToLong(times -> times.get(entry) - written[entry])
                    .max()
                    .orElseThrow());
        });
        listeners.forEach(Subscription::close);
        return new Spread(Distribution.ofNanos(toWriter), Distribution.ofNanos(toAll));
    }

    /** Returns the times until some concurrent writes of one peer are on the disks of so many peers, or of all if there are fewer. */
    private Distribution confirmations(int holders, int atOnce, int rounds) {
        List<Long> nanos = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            SharedMap map = map(round, "held");
            String prefix = holders + "-" + atOnce + "-" + round + "-";
            long start = System.nanoTime();
            IntStream.range(0, atOnce)
                    .mapToObj(number -> map.put(prefix + number, VALUE).heldBy(Math.min(holders, peers.size())))
                    .toList()
                    .forEach(CompletableFuture::join);
            nanos.add(System.nanoTime() - start);
            Await.elapse(BETWEEN_ROUNDS);
        }
        return Distribution.ofNanos(nanos);
    }

    private SharedMap map(int turn, String name) {
        return peers.get(turn % peers.size()).data(Scope.EVERYBODY).map(name);
    }

    @Override
    public void close() {
        try (resources) {
            peers.forEach(GossipPeer::close);
        }
    }
}
