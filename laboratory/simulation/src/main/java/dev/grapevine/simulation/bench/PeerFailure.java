package dev.grapevine.simulation.bench;

import dev.grapevine.base.GoDuration;
import dev.grapevine.simulation.Distribution;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** How long survivors take to notice that a peer is gone. */
final class PeerFailure {
    private static final Duration PATIENCE = Duration.ofSeconds(100);
    private static final Duration SETTLING = Duration.ofSeconds(15);
    private static final Duration LOOK = Duration.ofMillis(10);
    private static final double NANOS_PER_SECOND = 1e9;

    private PeerFailure() {}

    /** @param silently whether its connections stay open, or are closed with its port */
    static Figures run(BenchSettings settings, boolean silently) throws IOException {
        try (BenchNetwork network = BenchNetwork.ofMortals(settings, false)) {
            network.start(settings.peers());
            settings.say("membership is complete; a peer fails in " + SETTLING.toSeconds() + " s");
            Waiting.rest(SETTLING);
            List<BenchPeer> survivors = network.peers().subList(0, settings.peers() - 1);
            BenchPeer lost = network.peers().get(settings.peers() - 1);
            CompletableFuture<Void> over = new CompletableFuture<>();
            Usage usage = new Usage(network);
            try {
                Distribution noticed = Distribution.of(detect(survivors, lost, silently, over));
                return new Figures()
                        .with("detect_s", noticed)
                        .with("first_s", noticed.min())
                        .with("all_s", noticed.max())
                        .with("wrongly_dead_pairs", wronglyDead(survivors))
                        .with("noise", usage.sum().noise());
            } finally {
                over.complete(null);
            }
        }
    }

    private static double[] detect(
            List<BenchPeer> survivors, BenchPeer lost, boolean silently, CompletableFuture<Void> over) {
        double[] noticed = new double[survivors.size()];
        long start = System.nanoTime();
        if (silently) {
            lost.hang(over);
        } else {
            lost.crash();
        }
        while (Arrays.stream(noticed).anyMatch(time -> time == 0)) {
            double now = (System.nanoTime() - start) / NANOS_PER_SECOND;
            if (now > PATIENCE.toSeconds()) {
                throw new IllegalStateException(
                        "a failed peer is still considered alive after " + GoDuration.text(PATIENCE));
            }
            for (int index = 0; index < noticed.length; index++) {
                if (noticed[index] == 0 && !survivors.get(index).believesAlive(lost.pkiId())) {
                    noticed[index] = now;
                }
            }
            Waiting.rest(LOOK);
        }
        return noticed;
    }

    private static long wronglyDead(List<BenchPeer> survivors) {
        return survivors.stream()
                .flatMap(
                        each -> survivors.stream().filter(other -> other != each && !each.believesAlive(other.pkiId())))
                .count();
    }
}
