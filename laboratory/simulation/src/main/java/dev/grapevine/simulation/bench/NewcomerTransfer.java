package dev.grapevine.simulation.bench;

import dev.grapevine.simulation.Distribution;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * A newcomer with only the genesis block fetches the whole chain from the other peers; several newcomers, one after the other.
 *
 * @param height of the chain
 */
record NewcomerTransfer(int height, int trials) {
    private static final int BYTES = 10_240;
    private static final int WINDOW = 10;
    private static final Duration PATIENCE = Duration.ofSeconds(100);
    private static final double NANOS_PER_SECOND = 1e9;

    /** Seconds from a newcomer's start until it has the first block and the last one. */
    private record Trial(double first, double last) {}

    Figures run(BenchSettings settings) throws IOException {
        try (BenchNetwork network = BenchNetwork.of(settings, settings.peers() + trials)) {
            network.start(settings.peers());
            settings.say("giving " + settings.peers() + " peers " + height + " blocks");
            network.feedClosed(network.make(height, BYTES), WINDOW);
            Usage usage = new Usage(network);
            List<Trial> done = new ArrayList<>();
            for (int trial = 0; trial < trials; trial++) {
                settings.say("newcomer " + (trial + 1) + " of " + trials);
                done.add(join(network));
            }
            return figures(done).with("noise", usage.sum().noise());
        }
    }

    private Trial join(BenchNetwork network) throws IOException {
        BenchPeer newcomer = network.add();
        Arrivals arrivals = new Arrivals(List.of(newcomer), height + 1);
        long start = System.nanoTime();
        newcomer.begin();
        Waiting.until(PATIENCE, "end of the catch-up", () -> arrivals.committedEverywhere(height));
        return new Trial(
                (arrivals.commit(0, 1) - start) / NANOS_PER_SECOND,
                (arrivals.commit(0, height) - start) / NANOS_PER_SECOND);
    }

    private Figures figures(List<Trial> trials) {
        Distribution total = of(trials, Trial::last);
        double transfer = of(trials, trial -> trial.last() - trial.first()).p50();
        return new Figures()
                .with("height", height)
                .with("first_commit_s", of(trials, Trial::first).p50())
                .with("total_s", total.p50())
                .with("total_max_s", total.max())
                .with("transfer_s", transfer)
                .with("blocks_per_s_transfer", height / transfer)
                .with("blocks_per_s_total", height / total.p50());
    }

    private static Distribution of(List<Trial> trials, ToDoubleFunction<Trial> what) {
        return Distribution.of(trials.stream().mapToDouble(what).toArray());
    }
}
