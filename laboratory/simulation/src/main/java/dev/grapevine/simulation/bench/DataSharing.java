package dev.grapevine.simulation.bench;

import com.google.protobuf.ByteString;
import dev.grapevine.simulation.Distribution;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** Data that peers share beside the ledger. All write in turn. */
final class DataSharing {
    private static final ByteString VALUE = ByteString.copyFrom(new byte[300]);
    private static final int WARM_UP = 2_000;
    private static final int MEASURED = 300;
    private static final double RATE = 10;
    private static final int BATCH = 50;
    private static final int BATCHES = 20;
    private static final Duration BETWEEN_ROUNDS = Duration.ofMillis(20);

    private static final ByteString SMALL_VALUE = ByteString.copyFrom(new byte[100]);
    private static final int MANY = 100_000;
    private static final int OF_A_WRITER = 10_000;
    private static final int NEWCOMERS = 3;

    private static final Duration SETTLING = Duration.ofSeconds(30);
    private static final Duration WINDOW = Duration.ofSeconds(40);
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final double NANOS_PER_SECOND = 1e9;
    private static final double NANOS_PER_MILLI = 1e6;

    private DataSharing() {}

    /** How soon all have what one writes. */
    static Figures spread(BenchSettings settings) throws IOException {
        try (BenchNetwork network = BenchNetwork.of(settings, settings.peers())) {
            network.start(settings.peers());
            settings.say("membership is complete; warming up with " + WARM_UP + " entries");
            write(network, WARM_UP, VALUE);
            Waiting.rest(SETTLING);
            Usage.Sum idle = Usage.during(WINDOW, network);
            settings.say(MEASURED + " entries");
            List<AtomicLongArray> arrivals = new ArrayList<>();
            network.peers().forEach(peer -> arrivals.add(arrivals(peer)));
            Usage usage = new Usage(network);
            long start = System.nanoTime();
            long[] written = new long[MEASURED];
            double[] local = new double[MEASURED];
            for (int entry = 0; entry < MEASURED; entry++) {
                Waiting.untilTime(start + (long) (entry * NANOS_PER_SECOND / RATE));
                written[entry] = System.nanoTime();
                network.write(WARM_UP + entry, VALUE);
                local[entry] = (System.nanoTime() - written[entry]) / NANOS_PER_MILLI;
            }
            Waiting.until(PATIENCE, "last entry at all peers", () -> lastPeer(arrivals, MEASURED - 1) > 0);
            Usage.Sum used = usage.sum();
            double[] last = IntStream.range(0, MEASURED)
                    .mapToDouble(entry -> (lastPeer(arrivals, entry) - written[entry]) / NANOS_PER_MILLI)
                    .toArray();
            double needed = (double) MEASURED * VALUE.size() * (settings.peers() - 1);
            return new Figures()
                    .with("last_peer_ms", Distribution.of(last))
                    .with(
                            "amplification_minus_idle",
                            (used.bytes() - idle.bytes() * used.seconds() / idle.seconds()) / needed)
                    .with("write_ms", Distribution.of(local))
                    .with("held_by_1_ms", confirmations(network, 1, 1))
                    .with("held_by_3_ms", confirmations(network, 3, 1))
                    .with("held_by_3_batch_of_50_ms", confirmations(network, 3, BATCH))
                    .with("noise", used.noise());
        }
    }

    /** The time until some concurrent writes of one peer are on the disks of so many peers, or of all if there are fewer. */
    private static Distribution confirmations(BenchNetwork network, int peers, int atOnce) {
        int wanted = Math.min(peers, network.peers().size());
        double[] millis = new double[atOnce == 1 ? MEASURED : BATCHES];
        for (int round = 0; round < millis.length; round++) {
            BenchPeer writer = network.peers().get(round % network.peers().size());
            String prefix = peers + "-" + atOnce + "-" + round + "-";
            long start = System.nanoTime();
            List<CompletableFuture<Integer>> writes = IntStream.range(0, atOnce)
                    .mapToObj(number -> writer.writeDurably(prefix + number, VALUE, wanted))
                    .toList();
            if (writes.stream().anyMatch(write -> write.join() < wanted)) {
                throw new IllegalStateException("fewer than " + wanted + " peers have confirmed a write");
            }
            millis[round] = (System.nanoTime() - start) / NANOS_PER_MILLI;
            Waiting.rest(BETWEEN_ROUNDS);
        }
        return Distribution.of(millis);
    }

    private static void write(BenchNetwork network, int entries, ByteString value) {
        IntStream.range(0, entries).forEach(number -> network.write(number, value));
        Waiting.until(
                PATIENCE,
                entries + " entries at all peers",
                () -> network.peers().stream().allMatch(peer -> peer.entries() == entries));
    }

    private static AtomicLongArray arrivals(BenchPeer peer) {
        AtomicLongArray times = new AtomicLongArray(MEASURED);
        peer.onEntry(key -> times.set(Integer.parseInt(key) - WARM_UP, System.nanoTime()));
        return times;
    }

    /** When the last peer got an entry; 0 if one has not. */
    private static long lastPeer(List<AtomicLongArray> arrivals, int entry) {
        long[] times =
                arrivals.stream().mapToLong(peer -> peer.get(entry)).sorted().toArray();
        return times[0] == 0 ? 0 : times[times.length - 1];
    }

    /** The cost of many entries while nobody writes, and how soon a newcomer has all. A peer may write {@value #OF_A_WRITER}. */
    static Figures rest(BenchSettings settings) throws IOException {
        int entries = Math.min(MANY, settings.peers() * OF_A_WRITER);
        try (BenchNetwork network = BenchNetwork.of(settings, settings.peers() + NEWCOMERS)) {
            network.start(settings.peers());
            settings.say("membership is complete; measuring idle traffic without entries");
            Waiting.rest(SETTLING);
            Usage.Sum without = Usage.during(WINDOW, network);
            settings.say("writing " + entries + " entries, each peer 100 a second");
            write(network, entries, SMALL_VALUE);
            Waiting.rest(SETTLING);
            Usage.Sum with = Usage.during(WINDOW, network);
            double[] seconds = new double[NEWCOMERS];
            for (int newcomer = 0; newcomer < NEWCOMERS; newcomer++) {
                settings.say("newcomer " + (newcomer + 1) + " of " + NEWCOMERS);
                seconds[newcomer] = join(network, entries);
            }
            return new Figures()
                    .with("entries", entries)
                    .with("bytes_per_s_per_peer_without", without.bytes() / without.seconds() / settings.peers())
                    .with("bytes_per_s_per_peer", with.bytes() / with.seconds() / settings.peers())
                    .with("newcomer_s", Distribution.of(seconds))
                    .with("noise", with.noise());
        }
    }

    private static double join(BenchNetwork network, int entries) throws IOException {
        BenchPeer newcomer = network.add();
        long start = System.nanoTime();
        newcomer.begin();
        Waiting.until(PATIENCE, "newcomer with all entries", () -> newcomer.entries() == entries);
        return (System.nanoTime() - start) / NANOS_PER_SECOND;
    }
}
