package dev.grapevine.simulation.bench;

import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The benchmarks by name, with the sizes and rates of the measurements of Fabric's gossip. */
public enum Benchmark {
    IDLE("no blocks for 40 s"),
    MEMBERSHIP("time from the first start until every peer sees all others"),
    DISSEM_1K("blocks of 1 KiB, 10 a second for 30 s"),
    DISSEM_1K_SLOW("blocks of 1 KiB, 1 a second for 50 s"),
    DISSEM_100K("blocks of 100 KiB, 2 a second for 40 s"),
    DISSEM_1M("blocks of 1 MiB, 1, 0.5 or 0.2 a second (up to 4, 16, more peers) for 40 s"),
    THROUGHPUT_CLOSED(
            "blocks of 100 KiB for 20 s; the next is sent when the slowest peer is fewer than 10" + " behind"),
    THROUGHPUT_OPEN("blocks of 100 KiB for 20 s, --rate a second"),
    CATCHUP("a new peer fetches 2,000 blocks of 10 KiB, five times"),
    CATCHUP_20K("a new peer fetches 20,000 blocks of 10 KiB, three times"),
    FAILURE_CRASH("a peer's connections and port are closed"),
    FAILURE_BLACKHOLE("a peer stops responding while its connections stay open"),
    LEADER("the elected leader dies"),
    DATA("shared entries of 300 bytes, 10 a second for 30 s"),
    DATA_100K("100,000 shared entries of 100 bytes: their idle cost, and the time for a new peer to" + " get them"),
    ECDSA("signatures and verifications of 256 bytes on one thread");

    private static final int KIB = 1024;

    private final String summary;

    Benchmark(String summary) {
        this.summary = summary;
    }

    /** The name in the command. */
    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String summary() {
        return summary;
    }

    public static Optional<Benchmark> labelled(String label) {
        return Arrays.stream(values())
                .filter(each -> each.label().equals(label))
                .findFirst();
    }

    /**
     * Runs it; takes a minute or two.
     *
     * @return figures with the names and meanings of {@code laboratory/README.md}
     * @throws IllegalStateException if the network does not do in a minute what the benchmark needs
     */
    public Map<String, Object> run(BenchSettings settings) throws IOException {
        return new Figures()
                .with("scenario", label())
                .with("impl", settings.extensions() ? "grapevine" : "grapevine-plain")
                .with("ledger", settings.durable() ? "durable" : "memory")
                .with("n", settings.peers())
                .withAll(measure(settings))
                .values();
    }

    private Figures measure(BenchSettings settings) throws IOException {
        return switch (this) {
            case IDLE -> Idling.run(settings);
            case MEMBERSHIP -> Joining.run(settings);
            case DISSEM_1K -> new SteadyBlocks(KIB, 10, 30).run(settings);
            case DISSEM_1K_SLOW -> new SteadyBlocks(KIB, 1, 50).run(settings);
            case DISSEM_100K -> new SteadyBlocks(100 * KIB, 2, 40).run(settings);
            case DISSEM_1M ->
                new SteadyBlocks(KIB * KIB, SteadyBlocks.rateOfLargeBlocks(settings.peers()), 40).run(settings);
            case THROUGHPUT_CLOSED -> ClosedThroughput.run(settings);
            case THROUGHPUT_OPEN -> new SteadyBlocks(100 * KIB, settings.blockRate(), 20).run(settings);
            case CATCHUP -> new NewcomerTransfer(2_000, 5).run(settings);
            case CATCHUP_20K -> new NewcomerTransfer(20_000, 3).run(settings);
            case FAILURE_CRASH -> PeerFailure.run(settings, false);
            case FAILURE_BLACKHOLE -> PeerFailure.run(settings, true);
            case LEADER -> LeaderFailover.run(settings);
            case DATA -> DataSharing.spread(settings);
            case DATA_100K -> DataSharing.rest(settings);
            case ECDSA -> SignatureSpeed.run(settings);
        };
    }
}
